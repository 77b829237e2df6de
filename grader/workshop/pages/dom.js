// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// DOM and HTTP helpers for the workshop's pages. They insert all text as text nodes, and never parse it as HTML.

/** @typedef {Record<string, string | number | boolean>} Attributes */
/** @typedef {(tag: string, attributes?: Attributes, ...children: (Node | string)[]) => Element} Maker */

/** @type {(namespace: string) => Maker} */
const makerIn = (namespace) => (tag, attributes = {}, ...children) => {
  const made = document.createElementNS(namespace, tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, String(value));
  made.append(...children);
  return made;
};
export const html = makerIn("http://www.w3.org/1999/xhtml");
export const svg = makerIn("http://www.w3.org/2000/svg");

/** @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

export const prefersStillness = matchMedia("(prefers-reduced-motion: reduce)").matches;

const drawn = new WeakMap();

/** Redraws the element only if its data has changed, so that the focus and clicks in progress are not lost.
 * @type {(element: Element, data: unknown, children: () => (Node | string)[]) => void} */
export function redraw(element, data, children) {
  const key = JSON.stringify(data);
  if (drawn.get(element) === key) return;
  drawn.set(element, key);
  element.replaceChildren(...children());
}

/** A clicked control gives up the focus, so that Space or Enter does not press it again. A control that was pressed
 * with the keyboard keeps the focus. */
export function releaseFocusAfterClicks() {
  addEventListener("click", ({ target, detail }) => {
    const control = target instanceof Element && target.closest("button, summary");
    if (detail > 0 && control instanceof HTMLElement) control.blur();
  }, true);
}

/** What the page has stored in its entry of the browser's history, which a reload keeps. @param {string} name */
export const kept = (name) => history.state?.[name];

/** @param {Record<string, unknown>} values */
export const keep = (values) => history.replaceState({ ...history.state, ...values }, "");

/** `options` are those of fetch(). There is no time limit unless they set one.
 * @type {(path: string, body: object, options?: {headers?: object, signal?: AbortSignal}) => Promise<unknown>} */
export async function post(path, body, { headers, signal } = {}) {
  const response = await fetch(path, {
    method: "POST",
    headers: { "Content-Type": "application/json", ...headers },
    body: JSON.stringify(body),
    signal,
  });
  if (response.ok) return response.json();
  throw Object.assign(new Error(await response.text()), { status: response.status });
}
