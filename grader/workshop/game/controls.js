// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The buttons that make moves. A move is one command of a script.
import { isTask } from "./levels.js";
import { icon, onLinkOf, operandsOf, sentenceOf, tokenOf, wordOf } from "./parts.js";
import { button, html, say } from "./shell.js";

/** @import {Position} from "./position.js" */

const listedMessagesMax = 40;

/** @type {(position: Position, id: number) => string[]} */
function movesOfNode({ level, view }, id) {
  const node = view.now.nodes[id - 1];
  /** @param {string} task */
  const has = (task) => !isTask(level) || level >= task;
  /** @param {string} verb */
  const earlier = (verb) => view.commands.map((command) => command.split(/\s+/)).filter((words) => words[0] === verb);
  const value = String.fromCharCode("a".charCodeAt(0) + (earlier("propose").length % 26));
  let read = 1;
  while (earlier("read").some((words) => Number(words[2]) === read)) ++read;

  const moves = [];
  if (node.role === "leader" && has("3b")) moves.push(`propose ${id} ${value}`);
  if (node.role === "leader" && has("3e")) moves.push(`read ${id} ${read}`);
  moves.push(node.role === "leader" ? `beat ${id}` : `campaign ${id}`);
  if (has("3c")) moves.push(`restart ${id}`);
  return [...moves, node.away ? "back" : `away ${id}`];
}

/** @param {string} operands */
const movesOfMessage = (operands) => [`deliver ${operands}`, `deliver ${operands} twice`, `lose ${operands}`];

/** @param {string} move */
const nameOf = (move) => (move.endsWith(" twice") ? "twice" : move.split(" ")[0]);

/** Draws all messages that are in flight on the selected message's link, if there are several. The board itself shows
 * only one message on each link.
 * @type {(position: Position, selected: string) => Element[]} */
function drawQueue({ view: { now: { messages } } }, selected) {
  const chosen = messages.find((message) => operandsOf(messages, message) === selected);
  const queue = chosen ? onLinkOf(messages, chosen) : [];
  if (queue.length < 2) return [];
  return [html("div", { id: "queue", role: "group", "aria-label": say("label.queue") }, ...queue.map((message) => {
    const term = say("node.term", message.term);
    const made = button("select", operandsOf(messages, message), "", tokenOf(message), html("small", {}, term));
    made.title = `${sentenceOf(message)} (${term})`;
    made.setAttribute("aria-label", `${wordOf(message)}, ${term}: ${sentenceOf(message)}`);
    made.setAttribute("aria-pressed", String(message === chosen));
    return made;
  }))];
}

/** @type {(position: Position, selected: string) => Element[]} */
export function drawActions(position, selected) {
  const [node, receiver] = selected.split(" ");
  const moves = receiver ? movesOfMessage(selected) : movesOfNode(position, Number(node));
  const buttons = moves.map((move) => {
    const name = nameOf(move);
    return button("move", move, "", icon(name), html("span", {}, say(`do.${name}`)), html("small", {}, say(`does.${name}`)));
  });
  return [html("b", {}, receiver ? `n${node}→n${receiver}` : `n${node}`), ...drawQueue(position, selected), ...buttons];
}

/** @param {Position} position */
export function drawFlight({ level, view }) {
  const { messages } = view.now;
  const rows = messages.slice(0, listedMessagesMax).map((message) => {
    const operands = operandsOf(messages, message);
    const route = `n${message.from} → n${message.to}`;
    return html("li", {}, tokenOf(message),
      html("p", {}, html("b", {}, route), " ", html("small", { class: "faint" }, say("node.term", message.term)),
        html("span", {}, isTask(level) ? message.text : sentenceOf(message))),
      html("div", { role: "group", "aria-label": `${route}: ${sentenceOf(message)}` },
        ...movesOfMessage(operands).map((move) => button("move", move, "", say(`do.${nameOf(move)}`)))));
  });
  const unlisted = messages.length - rows.length;
  const note = unlisted > 0 ? say("flight.more", unlisted) : say(rows.length > 0 ? "flight.how" : "flight.none");
  return [html("h2", {}, say("flight.title", messages.length)), html("ul", { class: "plain" }, ...rows),
    html("p", { class: "faint" }, note)];
}

/** @param {Position} position */
export function drawDeliverAll({ view }) {
  const all = button("move", "stabilize", "primary", say("do.stabilize"), html("small", {}, say("does.stabilize")));
  all.disabled = view.now.messages.length === 0;
  return [all];
}
