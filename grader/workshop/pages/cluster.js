// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws a Raft cluster, for the live page and for the finale. All text goes in as text.

export const byId = (id) => document.getElementById(id);

function fill(made, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}
export const html = (tag, attributes = {}, ...children) =>
  fill(document.createElement(tag), attributes, children);
const svg = (tag, attributes = {}, ...children) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

// Leaves the element alone while its data stays, so that focus and clicks survive.
export function redraw(element, data, children) {
  const key = JSON.stringify(data);
  if (element.drawn === key) return;
  element.drawn = key;
  element.replaceChildren(...children());
}

export async function post(path, body, headers = {}) {
  const response = await fetch(path, {
    method: "POST",
    headers: { "Content-Type": "application/json", ...headers },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(8000),
  });
  if (response.ok) return response.json();
  throw Object.assign(new Error(await response.text()), { status: response.status });
}

export const prefersStillness = matchMedia("(prefers-reduced-motion: reduce)").matches;
const radius = 50;

function placeOf(id, count) {
  const angle = (2 * Math.PI * (id - 1)) / count;
  return { x: 300 + 205 * Math.sin(angle), y: 300 - 205 * Math.cos(angle) };
}

export const isCut = (view, a, b) => view.cuts.some(([one, other]) => one === a && other === b);

function drawLinks(view) {
  const count = view.nodes.length;
  const links = [];
  for (let a = 1; a <= count; ++a) {
    for (let b = a + 1; b <= count; ++b) {
      const from = placeOf(a, count), to = placeOf(b, count), cut = isCut(view, a, b);
      const ends = { x1: from.x, y1: from.y, x2: to.x, y2: to.y };
      links.push(svg("line", { ...ends, class: cut ? "link cut" : "link" }));
      links.push(svg("line", { ...ends, class: "handle", "data-act": `${cut ? "link" : "cut"} ${a} ${b}` }));
      if (cut) links.push(svg("text", { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 + 8, class: "scissors" }, "✕"));
    }
  }
  return links;
}

// The ring is what is left of the election timeout.
function drawNode(node, count) {
  const { x, y } = placeOf(node.id, count);
  const isDown = node.role === "down";
  const left = isDown || node.role === "leader" || !node.timeout ? 0 : Math.max(0, 1 - node.elapsed / node.timeout);
  const name = node.name ?? (node.vote && !isDown ? `voted for ${node.vote}` : "");
  return svg(
    "g",
    { class: `node ${node.role}`, transform: `translate(${x} ${y})`, "data-act": `${isDown ? "restart" : "kill"} ${node.id}` },
    svg("circle", { r: radius, class: "body" }),
    svg("circle", { r: radius + 6, class: "timer", pathLength: 1, "stroke-dasharray": `${left} 1`, transform: "rotate(-90)" }),
    svg("text", { y: -14, class: "big" }, `${node.id}`),
    svg("text", { y: 8 }, node.role),
    svg("text", { y: 28 }, node.term === undefined ? "" : `term ${node.term}`),
    svg("text", { y: y < 300 ? -radius - 18 : radius + 32, class: "name" }, name.length > 17 ? `${name.slice(0, 16)}…` : name),
  );
}

function markOf(message) {
  if (message.type.endsWith("Response")) return message.granted ? "✓" : "✕";
  if (message.type.includes("Vote")) return "?";
  if (message.type === "InstallSnapshot") return "S";
  return message.entries ? `${message.entries}` : "♥";
}

function drawMessage(message, view, sinceMs) {
  const part = prefersStillness ? 0.5 : 1 - (message.left_ms - sinceMs) / view.delay_ms;
  if (part > 1) return [];
  const from = placeOf(message.from, view.nodes.length), to = placeOf(message.to, view.nodes.length);
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const dx = (to.x - from.x) / length, dy = (to.y - from.y) / length;
  const way = radius + 10 + Math.max(0, part) * (length - 2 * radius - 20);
  const isVote = message.type.includes("Vote");
  const isQuiet = !isVote && !message.entries && message.type.startsWith("Append");
  return svg(
    "g",
    {
      class: `message ${isVote ? "vote" : ""} ${isQuiet ? "quiet" : ""}`,
      transform: `translate(${from.x + dx * way - dy * 9} ${from.y + dy * way + dx * 9})`,
    },
    svg("circle", { r: isQuiet ? 9 : 13 }),
    svg("text", { y: 5 }, markOf(message)),
  );
}

export const describeCluster = (view) =>
  view.nodes.map((node) => `${node.name ?? "node"} ${node.id}: ${node.role}, term ${node.term ?? "unknown"}`).join("; ");

// `sinceMs`: how long ago the view was taken; messages have moved on since.
export function drawCluster(holder, view, sinceMs = 0) {
  if (!holder.firstChild)
    holder.append(svg("svg", { class: "cluster", viewBox: "0 0 600 590", role: "img" }, svg("g"), svg("g"), svg("g")));
  const [links, nodes, messages] = holder.firstChild.children;
  holder.firstChild.setAttribute("aria-label", describeCluster(view));
  redraw(links, [view.cuts, view.nodes.length], () => drawLinks(view));
  redraw(nodes, view.nodes, () => view.nodes.map((node) => drawNode(node, view.nodes.length)));
  messages.replaceChildren(...view.messages.flatMap((message) => drawMessage(message, view, sinceMs)));
}
