// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws the board, the logs and the narration, and keeps track of the selected node or message. The board animates a
// move as a series of frames, one for each wave of messages.
import { drawBoard, flicker, flightMs } from "./board.js";
import { drawActions, drawFlight } from "./controls.js";
import { operandsOf } from "./parts.js";
import { byId, keepingFocus, language, prefersStillness, redraw, restrictMoves } from "./shell.js";
import { drawLogs, drawStory } from "./story.js";

/** @import {Position} from "./position.js" */

/** The selection: a node such as "2", or a message such as "1 2 nth=1". */
let selected = "1";
let nextWave = 0;

/** @param {string} subject */
export function select(subject) {
  selected = subject;
}

/** Updates the selection for a new position. If a message was selected, its receiver is selected instead, because the
 * message may be gone. After `deliver ... twice`, the remaining copy is selected.
 * @type {(next: Position, previous?: Position) => void} */
export function keepSelection(next, previous) {
  const [node, receiver = node] = next.level === previous?.level ? selected.split(" ") : ["1"];
  const { nodes, messages } = next.view.now;
  selected = nodes[Number(receiver) - 1] ? receiver : "1";
  const duplicated = next.commands[next.at - 1]?.match(/^deliver (.*) twice$/)?.[1];
  if (duplicated && messages.some((each) => operandsOf(messages, each) === duplicated)) selected = duplicated;
}

/** Returns the node or message on the board that the player must select to get the button for this move.
 * @param {string} command */
export function wayTo(command) {
  const [verb, node, receiver] = command.split(" ");
  if (verb === "back") return document.querySelector("#board .away");
  return document.querySelector(`#board [data-with="${verb === "deliver" ? `${node} ${receiver}` : node}"]`);
}

/** @type {(position: Position, at: number, isMove: boolean, finish?: () => void) => void} */
function showFrame(position, at, isMove, finish) {
  const { frames, harm } = position.view;
  const isLast = at === frames.length - 1;
  drawBoard(frames[at], selected, isLast ? harm : undefined, isMove ? frames[at - 1] : undefined);
  byId("logs").replaceChildren(...drawLogs(frames[at], isLast ? harm : undefined));
  byId("logs").scrollLeft = byId("logs").scrollWidth; // the newest entries matter most
  restrictMoves(position);
  if (isLast) return finish?.();
  for (const passing of byId("board").querySelectorAll("button.message")) passing.setAttribute("disabled", "");
  nextWave = setTimeout(() => keepingFocus(() => showFrame(position, at + 1, true, finish)), 2 * flightMs);
}

/** @type {(position: Position, isMove: boolean) => Promise<void> | void} */
export function drawStage(position, isMove) {
  const { level, commands, at, view } = position;
  const lastFrame = view.frames.length - 1;
  clearTimeout(nextWave);
  redraw(byId("story"), [language(), level, view.commands], () => drawStory(view, level));
  byId("actions").replaceChildren(...drawActions(position, selected));
  const chosen = document.querySelector("#queue [aria-pressed=true]");
  if (chosen) byId("queue").scrollLeft = chosen.getBoundingClientRect().right - byId("queue").getBoundingClientRect().right + 24;
  redraw(byId("flight"), [language(), level, commands, at], () => drawFlight(position));
  if (!isMove || prefersStillness) return showFrame(position, lastFrame, false);
  return new Promise((finish) => {
    showFrame(position, Math.min(1, lastFrame), true, finish);
    const [verb, node] = commands[at - 1]?.split(/\s+/) ?? [];
    if (verb === "restart") flicker(Number(node));
  });
}
