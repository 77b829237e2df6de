// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Shows the HTML answers on the page of a class's answers. Each arrives as escaped source, in an element ".html".
//
// DOMParser parses the source into a document that runs and loads nothing. The script copies that document's text,
// permitted elements and permitted styles into a shadow root, where the learner's selectors cannot reach the page.
// Invariant: no permitted style can hide text or name an address. Whatever else has content leaves a visible mark.
export {};

const given = /** @type {HTMLElement} */ (document.getElementById("for-html"));
const baseStyles = new CSSStyleSheet();
baseStyles.replaceSync(given.textContent ?? "");

const ELEMENTS = new Set(`html body p div span br hr pre blockquote h1 h2 h3 h4 h5 h6 ol ul li dl dt dd table caption
  thead tbody tfoot tr th td b strong i em u ins s del strike sub sup mark q code tt kbd samp var cite`.split(/\s+/));
const BLOCKS = new Set(`address article aside center details dialog fieldset figcaption figure footer header legend
  listing main menu nav option section summary textarea title xmp`.split(/\s+/));
const OBJECTS = new Set("audio canvas embed frame iframe math object script source svg video".split(" "));
const ATTRIBUTES = ["class", "id", "dir", "colspan", "rowspan", "start", "reversed", "type", "value"];
const END = "end of the answer";

/** @typedef {(value: string) => string} Filter Returns the value to use, or "" to drop the declaration. */
/** @type {Filter} */
const unchanged = (value) => value;
/** @type {Filter} */
const indent = (value) => `clamp(0px, ${value}, 20%)`;
/** @type {Record<string, Filter>} */
const STYLES = {
  "text-decoration-line": unchanged,
  "font-family": unchanged,
  "font-style": unchanged,
  "font-weight": unchanged,
  "list-style-type": unchanged,
  // Google Docs numbers its lists with counters, in the content of li::before.
  "counter-increment": unchanged,
  "counter-reset": unchanged,
  "content": (value) => (/^("([^"\\]|\\.)*"|counters?\([^()]*\)| )+$/.test(value) ? value : ""),
  "vertical-align": (value) => (["sub", "super", "baseline"].includes(value) ? value : ""),
  "margin-left": indent,
  "padding-left": indent,
  // Text is always dark and its background light, so that any two colours stay legible.
  "color": (value) => `oklch(from ${value} min(l, 0.55) c h / 1)`,
  "background-color": (value) => `oklch(from ${value} max(l, 0.9) min(c, 0.12) h)`,
};

/** @param {CSSStyleDeclaration} source @param {CSSStyleDeclaration} target which may be `source` */
function copyStyles(source, target) {
  const declared = [...source].filter((name) => Object.hasOwn(STYLES, name))
    .map((name) => [name, STYLES[name](source.getPropertyValue(name)), source.getPropertyPriority(name)]);
  const keepsSpaces = /^(pre|break-spaces)/.test(source.whiteSpace);
  target.cssText = keepsSpaces ? "white-space: pre-wrap" : "";
  for (const [name, value, priority] of declared)
    if (!/var\(|attr\(/i.test(value)) target.setProperty(name, value, priority);
}

/** Leaves only the permitted styles in these rules. @param {CSSStyleSheet | CSSGroupingRule} parent */
function filterRules(parent) {
  for (let index = parent.cssRules.length - 1; index >= 0; index--) {
    const rule = parent.cssRules[index];
    if (rule instanceof CSSStyleRule) copyStyles(rule.style, rule.style);
    if (!(rule instanceof CSSStyleRule || rule instanceof CSSConditionRule)) parent.deleteRule(index);
    else if (rule.cssRules) filterRules(rule);
  }
}

/** @type {Map<string, CSSStyleSheet>} */
const sheetsBySource = new Map();

/** @param {Element} element a <style> */
function sheetOf(element) {
  const source = element.textContent ?? "";
  let sheet = sheetsBySource.get(source);
  if (sheet) return sheet;
  sheet = new CSSStyleSheet();
  sheet.replaceSync(source);  // ignores @import
  filterRules(sheet);
  sheetsBySource.set(source, sheet);
  return sheet;
}

/** @param {string} kind @param {string} words */
function mark(kind, words) {
  const span = document.createElement("span");
  span.dataset.mark = kind;
  span.textContent = ` ${given.getAttribute(`data-${kind}`)?.replace("{0}", () => words)} `;
  return span;
}

/** The values of these attributes that are not empty. @param {Element} element @param {string[]} names */
const described = (element, ...names) => names.map((name) => element.getAttribute(name)).filter(Boolean).join(", ");

/** @param {string} address */
function pathOf(address) {
  try {
    return `/${decodeURIComponent(address.split("?")[0]).replaceAll("\\", "/").toLowerCase()}`;
  } catch {
    return `/${address.toLowerCase()}`;
  }
}

/** The page has the upload's pictures already, as children of `host`. A slot shows one in its place in the text.
 * @param {Element} image @param {Element} host */
function pictureFor(image, host) {
  const formula = described(image, "data-equation-content");
  if (formula) return mark("formula", formula);
  const path = pathOf(described(image, "src"));
  const figure = [...host.querySelectorAll("figure")]
    .find((one) => path.endsWith(`/${one.dataset.name?.toLowerCase()}`));
  if (!figure) return mark("picture", described(image, "alt", "title", "src").replace(/;base64,\S*$/, ""));
  const copy = figure.slot ? host.appendChild(/** @type {HTMLElement} */ (figure.cloneNode(true))) : figure;
  const slot = document.createElement("slot");
  slot.name = copy.slot = String([...host.children].indexOf(copy));
  return slot;
}

/** A permitted element, without content, that stands for `source`. @param {Element} source */
function shellOf(source) {
  const name = source.localName;
  const shell = document.createElement(ELEMENTS.has(name) ? name : BLOCKS.has(name) ? "div" : "span");
  for (const attribute of ATTRIBUTES)
    if (source.hasAttribute(attribute)) shell.setAttribute(attribute, source.getAttribute(attribute) ?? "");
  if (source instanceof HTMLElement) {
    if (source.hasAttribute("color")) source.style.color ||= described(source, "color");
    if (source.hasAttribute("bgcolor")) source.style.backgroundColor ||= described(source, "bgcolor");
    if (source.hasAttribute("style")) copyStyles(source.style, shell.style);
  }
  if (source instanceof HTMLTableElement) {
    const widths = [...source.rows].map((row) => [...row.cells].reduce((sum, cell) => sum + cell.colSpan, 0));
    shell.style.setProperty("--columns", String(widths.reduce((most, width) => Math.max(most, width), 1)));
  }
  return shell;
}

/** What to show before the element's content. @param {Element} source @param {Element} host @returns {Node | string} */
function openingOf(source, host) {
  const name = source.localName;
  if (name === "img") return pictureFor(source, host);
  if (source instanceof HTMLInputElement)
    return ["checkbox", "radio"].includes(source.type) ? (source.checked ? "[x]" : "[ ]") : `[${source.defaultValue}]`;
  if (OBJECTS.has(name))
    return mark("left-out", `${name} ${described(source, "alttext", "title", "src", "data")}`.trim());
  // The <T> of Box<T> is text, but Word's <o:p> is not.
  if (!(source instanceof HTMLUnknownElement) || /^\w+:\w+$/.test(name)) return "";
  const attributes = [...source.attributes].map(({ name: key, value }) => (value ? ` ${key}=${value}` : ` ${key}`));
  return `<${name}${attributes.join("")}>`;
}

/** @param {Node} source @param {Element | ShadowRoot} target @param {{host: Element, isWhole: boolean}} answer */
function copyChildren(source, target, answer) {
  for (let node = source.firstChild; node; node = node.nextSibling) {
    if (node instanceof Text) target.append(node.data);
    if (node instanceof Comment) {
      // Word writes [if ...], and browsers put StartFragment and EndFragment around pasted text.
      if (node.data === END) answer.isWhole = true;
      else if (!/^\s*$|^\[(if |endif)|^\?xml|Fragment\s*$/.test(node.data))
        target.append(mark("comment", node.data.trim()));
    }
    if (!(node instanceof Element) || ["style", "colgroup"].includes(node.localName)) continue;
    const shell = target.appendChild(shellOf(node));
    const opening = openingOf(node, answer.host);
    if (opening) shell.append(opening);
    copyChildren(node instanceof HTMLTemplateElement ? node.content : node, shell, answer);
    const link = node.localName === "a" ? described(node, "href") : "";
    if (link && link !== node.textContent) shell.append(mark("link", link));
  }
}

/** Returns false if the parser has dropped the end of the source. @param {Element} host @param {ShadowRoot} root */
function copyHtml(host, root) {
  // A form's fields would shadow its properties, such as firstChild, so forms are read as plain blocks.
  const source = (host.firstElementChild?.textContent ?? "").replace(/<(\/?)form(?=[\s/>])/gi, "<$1div");
  const parsed = new DOMParser().parseFromString(`${source}<!--${END}-->`, "text/html");
  const answer = { host, isWhole: false };
  copyChildren(parsed, root, answer);
  root.adoptedStyleSheets = [baseStyles, ...[...parsed.querySelectorAll("style")].map(sheetOf)];
  return answer.isWhole;
}

/** If the answer cannot be copied whole, its source stays on the page. @param {Element} host */
function showHtml(host) {
  const root = host.attachShadow({ mode: "open" });
  let isWhole = false;
  try {
    isWhole = copyHtml(host, root);
  } catch (error) {
    console.error(error);
  }
  if (isWhole) {
    host.firstElementChild?.remove();
  } else {
    root.replaceChildren(mark("source", ""));
    root.adoptedStyleSheets = [baseStyles];
    for (const figure of host.querySelectorAll("figure")) figure.slot = "";
  }
  root.append(document.createElement("slot"));  // for the children of `host` that have no place in the text
}

document.querySelectorAll(".html").forEach(showHtml);
