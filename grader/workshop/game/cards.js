// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws the text cards for the player: a level's goal, and the verdict at the level's end.
import { attacks, isTask, lesson } from "./levels.js";
import { isLessonStuck, isWon } from "./position.js";
import { button, drawBrief, drawLesson, drawWayOn, drawWin, heading, html, labelled, movesOf, say, setup } from "./shell.js";

/** @import {Position} from "./position.js" */

/** @param {Position} position */
export function drawMission({ level, at }) {
  if (level === "0") return drawLesson(at, lesson.length);
  const attack = attacks.get(level);
  if (!attack) {
    const name = setup.native ? "own" : "free";
    return [...heading(isTask(level) ? say("own.task", level) : say("free.above"), say(`${name}.title`)),
      html("p", {}, say(`${name}.text`))];
  }
  const brief = attack.goal === "any" ? say("mission.secret", say(`${level}.commit`)) : say(`${level}.bug`);
  return drawBrief(level, brief, say(level === "2" ? "2.goal" : `goal.${attack.goal}`));
}

/** Returns no elements while the run is not over.
 * @param {Position} position */
export function drawVerdict(position) {
  const { level, view: { harm, now } } = position;
  const attack = attacks.get(level);
  if (level === "0" && isWon(position))
    return [...heading(say("lesson.done"), say("lesson.end.title")), html("p", {}, say("lesson.end")), drawWayOn(level)];
  const stuck = isLessonStuck(position) ? [html("p", {}, say("own.stuck")), html("p", {}, say("own.advice"))] : [];
  if (!harm) return stuck.length > 0 ? [...heading(say("harm.at", movesOf(position)), say("own.stuck.title")), ...stuck] : [];
  const title = say(`harm.${harm.kind}.title`);
  const how = html("p", {},
    say(`harm.${harm.kind}`, harm.node, harm.rival, now.nodes[harm.node - 1]?.term, harm.index, harm.text));
  if (!attack || !isWon(position))
    return [...heading(say("harm.at", movesOf(position)), title), how, ...stuck, html("p", {}, say("harm.undo"))];

  const report = html("a", { href: `https://github.com/${attack.report}`, target: "_blank" }, say("win.report"));
  return [...drawWin(position, title, how, say("win.shorten")),
    labelled(say("win.bug"), say(`${level}.bug`)), labelled(say("win.rule"), say(`${level}.rule`)),
    labelled(say("win.real"), say(`${level}.real`), " ", report),
    button("copy-script", "", "", say(setup.native ? "win.copy" : "win.copy-moves"))];
}
