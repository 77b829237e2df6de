// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws the parts of the page around the stage. Games use the functions up to drawWin() to build their cards for a
// level's goal (the mission) and for its result (the verdict).
import { button, iconOf } from "./buttons.js";
import { html } from "./dom.js";
import { firstMoveOf, game, movesOf } from "./game.js";
import { setup } from "./setup.js";
import { best } from "./store.js";
import { hintsOf, say } from "./words.js";

/** @import {Position} from "./game.js" */

/** @type {(label: string, ...text: (Node | string)[]) => Element} */
export const labelled = (label, ...text) => html("p", {}, html("b", {}, label), " ", ...text);

/** @type {(above: string, title: string) => Element[]} */
export const heading = (above, title) => [html("p", { class: "eyebrow" }, above), html("h2", {}, title)];

/** Draws all steps of the lesson on top of each other, with one visible. So the card's height never changes, and the
 * stage does not move.
 * @type {(stepsDone: number, count: number) => Element[]} */
export const drawLesson = (stepsDone, count) => Array.from({ length: count }, (_, at) =>
  html("div", { class: at === Math.min(stepsDone, count - 1) ? "slide" : "slide unseen" },
    ...heading(say("lesson.step", at + 1, count), say(`lesson.${at + 1}.title`)),
    html("p", {}, say(`lesson.${at + 1}`)), html("p", { class: "goal" }, html("b", {}, say(`lesson.${at + 1}.do`)))));

/** The mission of a numbered level. @type {(level: string, brief: string | (Node | string)[], goal: string) => Element[]} */
export function drawBrief(level, brief, goal) {
  const isNewcomer = !setup.native && Object.keys(best).length === 0;
  return [...heading(say("mission.level", level, game.levels.length), say(`${level}.title`)),
    html("p", { class: "brief" }, ...[brief].flat()), html("div", { class: "goal" }, labelled(say("mission.goal"), goal)),
    ...(isNewcomer ? [button("level", "0", "invitation", say("mission.new"))] : [])];
}

/** Draws a button that leads to the next level that is not won yet.
 * @param {string} level */
export function drawWayOn(level) {
  const open = game.levels.filter((other) => other !== level && !best[other]);
  const next = open.find((other) => game.levels.indexOf(other) > game.levels.indexOf(level)) ?? open[0];
  if (next) return button("level", next, "primary", say("win.next", next));
  return labelled(say("win.all"), setup.course ? html("a", { href: setup.course }, say("win.course")) : "");
}

/** Draws the top of the card for a win: what happened, the score, and the buttons to go on. `advice` is shown only if
 * the win took more moves than the shortest known win.
 * @type {(position: Position, title: string, how: Element, advice?: string) => Element[]} */
export function drawWin(position, title, how, advice) {
  const { level } = position;
  const moves = movesOf(position);
  const shortest = game.shortest(level) ?? moves;
  const score = moves < shortest ? "win.record" : moves === shortest ? "win.shortest" : "win.longer";
  return [...heading(say("win.above", level), title), how, html("p", { class: "score" }, say(score, moves, shortest)),
    ...(moves > shortest && advice ? [html("p", {}, advice)] : []),
    html("div", { class: "row" }, drawWayOn(level), setup.native ? "" : button("challenge", "", "", say("win.challenge")))];
}

/** @param {string} current */
export function drawLevels(current) {
  const numbered = game.levels.map((level) => ({ level, name: level }));
  return [{ level: "0", name: say("nav.lesson") }, ...numbered, ...game.otherLevels?.() ?? []].map(({ level, name }) => {
    const mark = !best[level] ? "" : best[level] <= (game.shortest(level) ?? 0) ? "★" : "✓";
    const made = button("level", level, mark && "won", name, html("small", {}, mark));
    made.setAttribute("aria-current", String(level === (game.listedAs?.(current) ?? current)));
    if (game.levels.includes(level)) made.title = say(`${level}.title`);
    return made;
  });
}

/** @type {(level: string, shown: number) => Element[]} */
export function drawHints(level, shown) {
  const hints = hintsOf(level);
  if (hints.length === 0) return [];
  const told = hints.slice(0, shown).map((hint, at) =>
    html("p", { class: "told" }, html("b", {}, say("mission.hint-number", at + 1)), " ", hint));
  return [...told, shown < hints.length
    ? button("hint", "", "hint", say("mission.hint", shown + 1, hints.length))
    : button("hide-hints", "", "hint", say("mission.hide-hints"))];
}

const stepIcons = {
  reset: "M5 5v14M19 5 9 12l10 7z",
  undo: "M9 4 4 9l5 5M4 9h11a5 5 0 0 1 0 11h-4",
  redo: "M15 4l5 5-5 5M20 9H9a5 5 0 0 0 0 11h4",
};

/** @param {Position} position */
export function drawSteps(position) {
  const { level, commands, at } = position;
  const moves = movesOf(position);
  const steps = Object.entries(stepIcons).map(([name, path]) => {
    const made = button(name, "", "step", iconOf(path), html("span", {}, say(`do.${name}`)));
    made.disabled = name === "redo" ? at === commands.length || game.isOver(position) : moves === 0;
    return made;
  });
  const shortest = game.shortest(level);
  const count = html("p", {}, html("b", {}, say("steps.moves", moves)),
    html("small", { class: "faint" }, shortest ? say("steps.shortest", shortest) : ""));
  return [...steps, count, ...game.drawBar?.(position) ?? []];
}

/** @param {Position} position */
export function drawMoves(position) {
  const first = firstMoveOf(position.commands);
  return position.commands.slice(first).map((command, move) => {
    const name = game.nameOf?.(command, position, first + move) ?? command;
    const made = button("go", first + move + 1, "", html("code", {}, name));
    made.setAttribute("aria-current", String(first + move + 1 === position.at));
    return html("li", {}, made);
  });
}
