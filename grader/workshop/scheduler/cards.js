// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws the text cards for the player: a level's story and goal, and at the level's end the verdict and the bug's fix.
import { bodyOf, differences, fileAndLine, highlighted } from "./code.js";
import { isWon } from "./engine.js";
import { hasFailed, schedulesOf } from "./graph.js";
import { graphOf, isFixed, isStepper, lesson, numberOf, test } from "./levels.js";
import { beadOf, beadOfMove, markOf, sentenceOf, withCode } from "./sentences.js";
import { button, drawBrief, drawLesson, drawWayOn, drawWin, heading, html, labelled, movesOf, say, setup } from "./shell.js";

/** @import {Position} from "./engine.js" */

const schedulesShownMax = 60;
const samplesMax = 12;

/** @param {Position} position */
function drawTestMission({ level, commands }) {
  const [call, memory] = commands[0].split(":");
  const choices = [Number(call) - 1, Number(call) + 1].filter((other) => other >= 1 && other <= test.calls)
    .map((other) => button("script", `${other}:${memory}:`, "", say(other < Number(call) ? "test.earlier" : "test.later")));
  const isWeak = memory.endsWith("weak");
  const otherMemory = memory.replace(/\w+$/, isWeak ? "sequential" : "weak");
  const weak = button("script", `${call}:${otherMemory}:`, "", `${isWeak ? "☑" : "☐"} ${say("test.weak")}`);
  weak.setAttribute("aria-pressed", String(isWeak));
  // The notices about a schedule are true only of the schedule that the command has opened.
  const isOther = !["step.passes", "step.no-schedule"].includes(test.notice) && commands.join("") !== setup.script;
  return [...heading(test.calls > 1 ? say("test.call", level, call, test.calls) : say("test.above", level), test.title),
    html("p", { class: "brief" }, say(isOther ? "test.other" : test.notice, level)),
    html("div", { class: "row" }, weak, ...choices, test.notice === "step.opened" ? button("script", "", "", say("test.failure")) : "")];
}

/** Draws the linked list that starts at `top`. Only the level about a lock-free stack has such a list.
 * @param {Position} position */
function drawStack({ view }) {
  const valueOf = (/** @type {string} */ wanted) => view.values.find(({ name }) => name === wanted)?.value;
  if (valueOf("next[1]") === undefined) return [];
  const parts = [html("code", {}, "top")];
  for (let node = valueOf("top"); node && node !== "0" && parts.length < view.values.length; node = valueOf(`next[${node}]`))
    parts.push(html("b", {}, node));
  return [html("span", { class: "nodes" }, ...parts.flatMap((part) => [part, " → "]), "0")];
}

/** @param {Position} position */
export function drawMission(position) {
  const { level, at } = position;
  if (isStepper()) return drawTestMission(position);
  if (level === "0") return drawLesson(at, lesson.length);
  if (!isFixed(level))
    return drawBrief(level, [...withCode(say(`${level}.story`)), ...drawStack(position)], say(`${level}.goal`));
  const number = numberOf(level);
  return [...heading(say("fixed.above", number), say(`${number}.title`)),
    html("p", { class: "brief" }, ...withCode(say(`${number}.fix`))),
    html("div", { class: "goal" }, html("p", {}, say("fixed.goal", schedulesOf(graphOf(level)).length)))];
}

/** Draws the level's schedules as buttons that play them. If there are too many, it shows a sample, which consists of
 * failing schedules if there are any.
 * @param {string} level */
function drawSchedules(level) {
  const schedules = schedulesOf(graphOf(level));
  const failing = schedules.filter(({ fails }) => fails).length;
  const shown = schedules.length <= schedulesShownMax ? schedules
    : schedules.filter(({ fails }) => fails || failing === 0).slice(0, samplesMax);
  const isCut = shown.length < (failing || schedules.length);
  const buttons = shown.map(({ moves, fails }) => button("script", moves.join(""), fails ? "bad" : "good",
    html("span", { class: "beads" }, ...moves.map(beadOfMove)), say(fails ? "schedules.fails" : "schedules.passes")));
  const summary = say(failing > 0 ? "schedules.some" : "schedules.none", failing, schedules.length);
  return html("details", failing > 0 ? {} : { open: "" }, html("summary", {}, summary),
    isCut ? html("p", {}, say("schedules.first", shown.length)) : "", html("div", { class: "schedules" }, ...buttons));
}

/** Draws the diff between the buggy and the fixed code. If both threads get the same change, it is shown once.
 * @param {string} level */
function drawFix(level) {
  const changes = [0, 1].map((thread) =>
    differences(bodyOf(graphOf(level).code[thread]), bodyOf(graphOf(`${level}-fixed`).code[thread])));
  const areSame = JSON.stringify(changes[0]) === JSON.stringify(changes[1]);
  return changes.flatMap((lines, thread) => {
    if (lines.every(({ sign }) => sign === " ") || (areSame && thread === 1)) return [];
    const rows = lines.map(({ sign, line }) => html("li", { class: { "+": "added", "-": "removed" }[sign] ?? "" },
      html("span", { class: "gutter" }, sign.replace("-", "−")), html("code", {}, ...highlighted(line, []))));
    return [html("figure", { class: "code" }, html("figcaption", {}, areSame ? say("fix.both") : say("thread.title", markOf(thread))),
      html("ol", { class: "plain" }, ...rows))];
  });
}

/** @param {Position} position */
function drawFailure(position) {
  const { view } = position;
  const culprits = view.culprits.filter(({ name }) => name !== "fail" && name !== "wait for ever").map((event) => {
    const [file, line] = fileAndLine(event.stack[0] ?? "");
    const source = html("code", {}, `${file.split("/").pop()}:${line}  ${view.sources?.[file]?.[line - 1]?.trim()}`);
    return html("p", {}, beadOf(event.thread), " ", ...withCode(sentenceOf(view, event)), file ? html("small", { class: "source" }, source) : "");
  });
  return [...heading(say("test.failed-at", movesOf(position)), say(`end.${view.end}`)), html("p", { lang: "en" }, view.text),
    ...culprits, html("p", {}, say("test.undo"))];
}

/** Returns no elements while the run is not over.
 * @param {Position} position */
export function drawVerdict(position) {
  const { level, view } = position;
  if (isStepper()) return hasFailed(view) ? drawFailure(position) : [];
  if (!isWon(position)) return [];
  if (level === "0")
    return [...heading(say("lesson.done"), say("lesson.end.title")), html("p", {}, say("lesson.end")), drawWayOn(level)];
  const number = numberOf(level);
  const rust = labelled(say("win.rust"), ...withCode(say(`${number}.rust`)));
  if (isFixed(level))
    return [...heading(say("fixed.above", number), say("fixed.title")), drawSchedules(level),
      html("div", { class: "row" }, drawWayOn(number)), rust];
  const win = drawWin(position, say(`${level}.bug`), html("p", {}, ...withCode(say(`${level}.how`))));
  return [...win.slice(0, -1), labelled(say("win.fix"), ...withCode(say(`${level}.fix`))), ...drawFix(level),
    html("div", { class: "row" }, button("level", `${level}-fixed`, "", say("win.try")), ...win[win.length - 1].childNodes),
    rust, drawSchedules(level)];
}
