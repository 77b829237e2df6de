// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws a Raft cluster, with a short description of its state above it. The finale, the live page and the slides all
// use this picture.
import { html, prefersStillness, redraw, svg } from "./dom.js";
import { hasQuorum, isCut, narrate, quorumOf, roleOf, sidesOf } from "./story.js";
import { nameOf, say } from "./words.js";

/** @import {Message, RaftNode, View} from "./story.js" */
/** @typedef {{x: number, y: number}} Point */

// Sizes in SVG units. Each side of a network partition (a cut) has a square panel, and the cut is drawn in the gap
// between the two panels.
const radius = 62;
const panel = 660;
const gap = 170;
const length = 2 * panel + gap;
const glideMs = 800;

const isUpright = () => innerWidth < innerHeight;
/** Converts a position along and across the row of panels to x and y. The panels lie side by side, but on an upright
 * screen they are stacked.
 * @type {(along: number, across: number) => Point} */
const turn = (along, across) => (isUpright() ? { x: across, y: along } : { x: along, y: across });
/** @type {(from: Point, to: Point, part: number) => Point} */
const between = (from, to, part) => ({ x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part });
/** @param {Point} point */
const moveTo = ({ x, y }) => `translate(${x} ${y})`;

/** Returns each node's position, indexed by its id. The nodes form one ring, or one ring on each side of a partition.
 * @param {RaftNode[][]} sides */
function layOut(sides) {
  /** @type {(Point & {isTop: boolean})[]} */
  const places = [];
  const isWide = sides.length === 1 && !isUpright();
  sides.forEach((side, at) => {
    const centre = turn(isWide ? length / 2 : panel / 2 + at * (panel + gap), panel / 2);
    const height = sides.length === 1 ? 215 : side.length === 1 ? 0 : 140;
    side.forEach(({ id }, i) => {
      const angle = (2 * Math.PI * i) / side.length;
      const x = centre.x + (isWide ? 400 : 205) * Math.sin(angle);
      places[id] = { x, y: centre.y + 12 - height * Math.cos(angle), isTop: Math.cos(angle) > 0.1 };
    });
  });
  return places;
}

/** @type {(view: View, sides: RaftNode[][]) => Element[]} */
function drawSides(view, sides) {
  if (sides.length === 1) return [];
  const panels = sides.map((side, at) => {
    const isAble = side.some((node) => hasQuorum(view, node));
    const title = say(side.length < quorumOf(view) ? "side.minority" : "side.majority", side.length, view.nodes.length);
    return svg("g", { class: isAble ? "side good" : "side faint", transform: moveTo(turn(at * (panel + gap), 0)) },
      svg("rect", { x: 2, y: 2, width: panel - 4, height: panel - 4, rx: 24 }),
      svg("text", { x: panel / 2, y: 48, class: "big" }, title),
      svg("text", { x: panel / 2, y: panel - 22 }, say(isAble ? "side.quorum" : "side.no-quorum")));
  });
  const zigzag = Array.from({ length: 21 }, (_, i) => turn(length / 2 + (i % 2 ? 11 : -11), 50 + 30 * i));
  const label = isUpright() ? { x: panel / 2, y: length / 2 - 36 } : { x: length / 2, y: 28 };
  return [...panels, svg("g", { class: "rift bad" },
    svg("polyline", { points: zigzag.map(({ x, y }) => `${x},${y}`).join(" ") }), svg("text", label, say("side.cut")))];
}

/** @type {(view: View, places: Point[]) => Element[]} */
const drawLinks = (view, places) => view.nodes.flatMap(({ id: a }) => view.nodes.slice(a).flatMap(({ id: b }) => {
  const ends = { x1: places[a].x, y1: places[a].y, x2: places[b].x, y2: places[b].y };
  const cut = isCut(view, a, b);
  return [svg("line", { ...ends, class: cut ? "link cut" : "link" }),
    svg("line", { ...ends, class: "handle", "data-act": `${cut ? "link" : "cut"} ${a} ${b}` })];
}));

/** A Chinese character or an emoji takes two columns. @param {string[]} characters */
const columnsOf = (characters) => characters.reduce((sum, character) => sum + (character >= "\u2e80" ? 2 : 1), 0);

/** Draws a name in full. A name of more than 16 columns takes two lines, which are squeezed if they are still too wide.
 * @type {(name: string, look: string, isTop: boolean) => Element[]} */
function drawName(name, look, isTop) {
  const characters = [...name];
  const blank = characters.lastIndexOf(" ", 15);
  const cut = blank >= characters.length - 16 && blank > 0 ? blank : Math.ceil(characters.length / 2);
  const lines = columnsOf(characters) <= 16 ? [characters] : [characters.slice(0, cut), characters.slice(cut)];
  const first = isTop ? -radius - 20 - 24 * (lines.length - 1) : radius + 38;
  return lines.map((line, i) => svg("text", {
    y: first + 24 * i,
    class: lines.length > 1 ? `${look} long` : look,
    ...(columnsOf(line) > 18 && { textLength: 200, lengthAdjust: "spacingAndGlyphs" }),
  }, line.join("")));
}

/** Draws a node. The ring around it shows how much of its election timeout is left.
 * @type {(view: View, node: RaftNode, place: Point, isTop: boolean) => Element} */
function drawNode(view, node, place, isTop) {
  const { elapsed = 0, timeout = 0 } = node;
  const isDown = node.role === "down";
  const left = isDown || node.role === "leader" || !timeout ? 0 : Math.max(0, 1 - elapsed / timeout);
  const name = node.name ?? (node.vote && !isDown ? say("node.voted", nameOf(node.vote)) : "");
  const role = roleOf(view, node);
  const act = `${isDown ? "restart" : "kill"} ${node.id}`;
  return svg("g", { class: `node ${role}`, transform: moveTo(place), "data-act": act, "data-node": node.id },
    svg("circle", { r: radius, class: "body" }),
    svg("circle", { r: radius + 7, class: "timer", pathLength: 1, "stroke-dasharray": `${left} 1` }),
    svg("text", { y: -17, class: "big" }, nameOf(node.id)),
    svg("text", { y: 10 }, say(`role.${role}`)),
    svg("text", { y: 35 }, node.term === undefined ? "" : say("node.term", node.term)),
    ...drawName(name, node.name && !node.is_reference ? "name guest" : "name", isTop));
}

/** @param {Message} message */
function markOf(message) {
  if (message.type.endsWith("Response")) return message.granted ? "✓" : "✕";
  if (message.type.includes("Vote")) return "?";
  if (message.type === "InstallSnapshot") return "S";
  return message.entries ? `${message.entries}` : "♥";
}

/** Draws a message in flight. On a cut link, the message travels only as far as the cut, and is shown as lost there.
 * @type {(view: View, message: Message, places: Point[], sinceMs: number) => Element[]} */
function drawMessage(view, message, places, sinceMs) {
  const part = prefersStillness ? 0.6 : Math.max(0, 1 - (message.left_ms - sinceMs) / view.delay_ms);
  const from = places[message.from];
  const to = places[message.to];
  if (part > 1 || !from || !to) return [];
  const axis = isUpright() ? "y" : "x";
  const crossing = sidesOf(view).length === 2 ? (length / 2 - from[axis]) / (to[axis] - from[axis]) : 0.5;
  const isDoomed = isCut(view, message.from, message.to);
  const way = isDoomed ? Math.min(1, 2 * part) * (crossing > 0 && crossing < 1 ? crossing : 0.5) : part;
  const isDead = isDoomed && part >= 0.5;
  const tone = isDead ? "bad" : message.type.includes("Vote") ? "warn" : "";
  return [svg("g", { class: `message ${tone}`, transform: moveTo(between(from, to, way)) },
    svg("circle", { r: 17 }), svg("text", { y: 7 }, isDead ? "✕" : markOf(message)))];
}

export class ClusterPicture {
  #story = html("figcaption", { "aria-live": "polite" });
  #canvas = svg("svg", { role: "img" }, svg("g"), svg("g"), svg("g"), svg("g"));
  /** @type {Point[]} */
  #places = [];
  #glide = { from: this.#places, to: "", began: 0 };
  #frame = 0;

  /** @param {Element} holder */
  constructor(holder) {
    holder.prepend(html("figure", { class: "cluster" }, this.#story, this.#canvas));
  }

  /** Moves the nodes towards their places. Returns true iff they have arrived. @param {Point[]} targets */
  #approach(targets) {
    const to = JSON.stringify(targets);
    if (to !== this.#glide.to) this.#glide = { from: this.#places, to, began: performance.now() };
    const part = prefersStillness ? 1 : Math.min(1, (performance.now() - this.#glide.began) / glideMs);
    this.#places = targets.map((target, id) => between(this.#glide.from[id] ?? target, target, 1 - (1 - part) ** 3));
    return part === 1;
  }

  /** @param {View} view @param {number} sinceMs how long ago the view was taken; messages have moved on since */
  draw(view, sinceMs = 0) {
    const sides = sidesOf(view);
    const targets = layOut(sides);
    cancelAnimationFrame(this.#frame);
    if (!this.#approach(targets)) this.#frame = requestAnimationFrame(() => this.draw(view, sinceMs));
    const { tone, line, why } = narrate(view);
    redraw(this.#story, [line, why], () => [html("strong", { class: tone }, line), html("p", {}, why)]);

    const places = this.#places;
    const size = turn(isUpright() && sides.length === 1 ? panel : length, panel);
    const states = view.nodes.map((node) => `${nameOf(node.id)} ${node.name ?? ""}: ${say(`role.${roleOf(view, node)}`)}`);
    this.#canvas.setAttribute("viewBox", `0 0 ${size.x} ${size.y}`);
    this.#canvas.setAttribute("aria-label", states.join("; "));
    const [panels, links, messages, nodes] = this.#canvas.children;
    redraw(panels, [view.cuts, states, size], () => drawSides(view, sides));
    redraw(links, [view.cuts, places], () => drawLinks(view, places));
    redraw(nodes, [view.nodes, states, places], () =>
      view.nodes.map((node) => drawNode(view, node, places[node.id], targets[node.id].isTop)));
    messages.replaceChildren(...view.messages.flatMap((message) => drawMessage(view, message, places, sinceMs)));
  }
}
