// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws one frame: the nodes in a ring, and on each link the oldest message in flight, or the selected one. A tap
// selects a node or a message, and a second tap delivers the message.
import { icon, onLinkOf, operandsOf, sentenceOf, tokenOf, wordOf } from "./parts.js";
import { button, byId, html, say, svg } from "./shell.js";
import { isOldLeader, majorityOf } from "./view.js";

/** @import {Frame, Harm, Message, RaftNode} from "./view.js" */
/** @typedef {{x: number, y: number}} Point */

export const flightMs = 280;

/** The layout of the nodes in a ring. All lengths are in percent of the board's width. */
class Ring {
  /** @param {number} count of nodes */
  constructor(count) {
    this.count = count;
    this.height = count <= 3 ? 62 : 96;
    this.hasLanes = count === 4 || count === 5;
    this.nodeRadius = count <= 3 ? 11.5 : count <= 5 ? 11 : 9;
  }

  /** @param {number} id */
  node(id) {
    const angle = (2 * Math.PI * (id - 1)) / this.count;
    const lowest = this.count % 2 === 1 && this.count > 1 ? Math.cos(Math.PI / this.count) : 1;
    const top = this.nodeRadius + 5;
    const depth = (1 - Math.cos(angle)) / (1 + lowest);
    return { x: 50 + (this.count === 4 ? 35 : 39) * Math.sin(angle), y: top + depth * (this.height - 2 * top + 1) };
  }

  /** A point on a message's straight arrow, at the distance `along` from its sender. A negative distance counts back
   * from the receiver.
   * @type {(message: Message, along: number) => Point} */
  lane({ from, to }, along) {
    const [a, b] = [this.node(from), this.node(to)];
    const angle = Math.atan2(b.y - a.y, b.x - a.x);
    const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
    const { x, y } = along < 0 ? b : a;
    const side = 2.7;
    return { x: x + along * dx + side * dy, y: y + along * dy - side * dx };
  }

  /** @param {Message} message */
  arrow(message) {
    if (this.hasLanes) {
      const [a, b] = [this.lane(message, this.nodeRadius), this.lane(message, -this.nodeRadius)];
      return `M${a.x} ${a.y} ${b.x} ${b.y}`;
    }
    const bend = this.message(message, 1.55);
    return `M${this.rim(message.from, bend)}Q${bend.x} ${bend.y} ${this.rim(message.to, bend)}`;
  }

  /** Returns where a message is drawn: beside its link, so that messages in opposite directions do not overlap.
   * @param {Message} message */
  message(message, bend = 1) {
    // Place the message near its sender, before the first point where links cross.
    if (this.hasLanes) return this.lane(message, this.nodeRadius + 5.5);
    const [a, b] = [this.node(message.from), this.node(message.to)];
    const side = (bend * (this.count <= 3 ? 6.5 : 3.9)) / (Math.hypot(b.x - a.x, b.y - a.y) || 1);
    return { x: (a.x + b.x) / 2 + (b.y - a.y) * side, y: (a.y + b.y) / 2 - (b.x - a.x) * side };
  }

  /** Returns the point at which a line from the node's centre towards `point` crosses the node's edge.
   * @type {(id: number, point: Point) => string} */
  rim(id, point) {
    const { x, y } = this.node(id);
    const part = (this.nodeRadius + 1) / (Math.hypot(point.x - x, point.y - y) || 1);
    return `${x + (point.x - x) * part} ${y + (point.y - y) * part}`;
  }

  /** @param {Point} point */
  style({ x, y }) {
    return { left: `${x}%`, top: `${(100 * y) / this.height}%` };
  }
}

/** @type {(ring: Ring, frame: Frame, oldest: Message[]) => Element} */
function drawLinks(ring, { nodes }, oldest) {
  const links = nodes.flatMap((one) => nodes.slice(one.id).map((other) => {
    const [a, b] = [ring.node(one.id), ring.node(other.id)];
    return svg("path", { d: `M${a.x} ${a.y} ${b.x} ${b.y}`, class: one.away || other.away ? "link cut" : "link" });
  }));
  const arrows = oldest.map((each) => svg("path", { d: ring.arrow(each), class: "arrow", "marker-end": "url(#head)" }));
  const head = svg("marker", { id: "head", markerWidth: 6, markerHeight: 6, refX: 5, refY: 3, orient: "auto" },
    svg("path", { d: "M0 0 6 3 0 6z" }));
  return svg("svg", { viewBox: `0 0 100 ${ring.height}`, "aria-hidden": true }, head, ...links, ...arrows);
}

/** @type {(frame: Frame, node: RaftNode) => string} */
function badgeOf(frame, node) {
  if (node.away) return say("node.away");
  if (node.role === "candidate") return say("node.votes", node.votes, majorityOf(frame));
  return node.vote && node.role !== "leader" ? say("node.voted", node.vote) : "";
}

/** @type {(ring: Ring, frame: Frame, node: RaftNode, selected: string, harm?: Harm) => Element} */
function drawNode(ring, frame, node, selected, harm) {
  const role = isOldLeader(frame, node) ? "stale" : node.role;
  const made = button("select", node.id, `node ${role}`, node.role === "leader" ? icon("crown") : "",
    html("b", {}, `n${node.id}`), html("span", {}, say(`role.${role}`)),
    html("span", {}, say("node.term", node.term)), html("small", {}, badgeOf(frame, node)));
  made.classList.toggle("upper", ring.node(node.id).y < ring.height / 2 && node.role !== "leader");
  made.classList.toggle("left", ring.hasLanes && node.id === ring.count);
  made.classList.toggle("right", ring.hasLanes && node.id === 2);
  made.classList.toggle("away", node.away === 1);
  made.classList.toggle("harmed", harm?.node === node.id || harm?.rival === node.id);
  made.setAttribute("aria-pressed", String(`${node.id}` === selected && !harm));
  Object.assign(made.style, ring.style(ring.node(node.id)), { width: `${2 * ring.nodeRadius}%` });
  return made;
}

/** @type {(ring: Ring, frame: Frame, message: Message, selected: string, before?: Frame) => Element} */
function drawMessage(ring, { messages }, message, selected, before) {
  const count = onLinkOf(messages, message).length;
  const operands = operandsOf(messages, message);
  const more = count > 1 ? `+${count - 1}` : "";
  const face = [tokenOf(message), more && html("small", {}, more)];
  const made = operands === selected
    ? button("move", `deliver ${operands}`, "message", ...face)
    : button("select", operands, "message", ...face);
  made.title = `n${message.from} → n${message.to}: ${sentenceOf(message)}`;
  made.setAttribute("aria-pressed", String(operands === selected));
  made.setAttribute("aria-label", `${wordOf(message)}${more && ` ${more}`}, ${made.title}`);
  Object.assign(made.style, ring.style(ring.message(message)));
  if (before && !before.messages.some(({ text }) => text === message.text)) {
    const delay = before.fates.length > 0 ? flightMs : 0;
    made.animate([{ ...ring.style(ring.node(message.from)), offset: 0 }],
      { duration: flightMs, delay, easing: "ease-out", fill: "backwards" });
  }
  return made;
}

/** Animates the end of a message: it flies into its receiver, or it bursts if it is lost.
 * @type {(ring: Ring, message: Message) => Element} */
function drawFate(ring, message) {
  const made = html("span", { class: "message leaving" }, tokenOf(message));
  const start = ring.style(ring.message(message));
  const end = message.t === "loss" ? { ...start, opacity: 0, scale: 2 } : ring.style(ring.node(message.to));
  made.animate([start, end], { duration: flightMs, easing: "ease-in", fill: "both" }).onfinish = () => made.remove();
  return made;
}

/** Draws a frame. If the previous frame is given as `before`, the messages are animated.
 * @type {(frame: Frame, selected: string, harm?: Harm, before?: Frame) => void} */
export function drawBoard(frame, selected, harm, before) {
  const ring = new Ring(frame.nodes.length);
  /** @param {Message[]} all */
  const oldestOf = (all) => all.filter((one) => frame.nodes[one.to - 1] && onLinkOf(all, one)[0] === one);
  const chosen = frame.messages.find((message) => operandsOf(frame.messages, message) === selected);
  const oldest = oldestOf(frame.messages);
  const shown = oldest.map((one) => (chosen?.from === one.from && chosen.to === one.to ? chosen : one));
  const longest = Math.max(...oldest.map((message) => onLinkOf(frame.messages, message).length));
  byId("board").className = ring.count <= 3 ? "few" : ring.count <= 5 ? "many" : "many crowd";
  byId("board").replaceChildren(drawLinks(ring, frame, oldest),
    longest > 1 ? html("p", { class: "legend" }, html("small", {}, `+${longest - 1}`), " ", say("board.queue")) : "",
    ...frame.nodes.map((node) => drawNode(ring, frame, node, selected, harm)),
    ...shown.map((message) => drawMessage(ring, frame, message, selected, before)),
    ...oldestOf(before?.fates ?? []).map((message) => drawFate(ring, message)));
}

/** Briefly darkens a node, to show that it restarts.
 * @param {number} id */
export function flicker(id) {
  const dark = { filter: "brightness(.2)", scale: 0.8, rotate: "-12deg", offset: 0.3 };
  byId("board").querySelectorAll(".node")[id - 1]?.animate([dark], 2 * flightMs);
}
