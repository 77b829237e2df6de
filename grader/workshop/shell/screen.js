// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Puts a position on the screen. The controls change at once, and the verdict waits for the game's animation.
// #game has the class "lesson", "won" or "failed" where one applies.
import { keepingFocus } from "./buttons.js";
import { byId, html, prefersStillness, redraw } from "./dom.js";
import { game } from "./game.js";
import { drawHints, drawLevels, drawMoves, drawSteps } from "./panels.js";
import { setup } from "./setup.js";
import { best } from "./store.js";
import { language, say } from "./words.js";

/** @import {Position} from "./game.js" */

let showings = 0;

export function showTrouble(text = "") {
  byId("trouble").textContent = text;
  byId("trouble").hidden = !text;
}

/** Sets the language, and fills in the page's static texts.
 * @param {string} tag such as "zh-CN" */
export function chooseLanguage(tag) {
  const isChinese = tag.startsWith("zh");
  document.documentElement.lang = isChinese ? "zh" : "en";
  document.title = say("title");
  for (const element of document.querySelectorAll("[data-say]"))
    element.textContent = say(element.getAttribute("data-say") ?? "");
  for (const element of document.querySelectorAll("[data-label]"))
    element.setAttribute("aria-label", say(element.getAttribute("data-label") ?? ""));
  Object.assign(byId("language"), isChinese ? { lang: "en", textContent: "English" } : { lang: "zh", textContent: "中文" });
  byId("about").replaceChildren(say(setup.native ? "about.native" : "about.site"), " ",
    setup.course ? html("a", { href: setup.course }, say("win.course")) : "");
  if (setup.course) byId("course").setAttribute("href", setup.course);
}

/** Disables the moves that are not allowed now, and points at the lesson's move with the class "wanted". A game calls
 * this itself only if it draws buttons after draw() has returned. @param {Position} position */
export function restrictMoves(position) {
  const wanted = game.wantedMove(position);
  const isOver = game.isOver(position);
  for (const each of document.querySelectorAll("[data-do=move]")) {
    const isWanted = each.getAttribute("data-with") === wanted;
    each.classList.toggle("wanted", isWanted);
    if (isOver || (wanted !== undefined && !isWanted)) each.setAttribute("disabled", "");
  }
  if (wanted !== undefined && !document.querySelector("#stage .wanted, #bar .wanted"))
    game.wayTo?.(wanted)?.classList.add("wanted");
}

/** @type {(position: Position, isNew: boolean) => void} */
function showVerdict(position, isNew) {
  const parts = game.drawVerdict(position);
  const verdict = byId("verdict");
  if (parts.length === 0) return;
  verdict.replaceChildren(...parts);
  verdict.hidden = false;
  byId("game").className = game.isWon(position) ? "won" : "failed";
  if (!isNew) return;
  verdict.focus({ preventScroll: true });
  // Scroll down to show as much of the verdict as possible, but keep the top of the stage on the screen.
  const overhang = verdict.getBoundingClientRect().bottom + byId("bar").offsetHeight - innerHeight;
  const top = Math.min(overhang, byId("stage").getBoundingClientRect().top);
  scrollBy({ top, behavior: prefersStillness ? "instant" : "smooth" });
}

/** @param {string} level */
export const showLevels = (level) => redraw(byId("levels"), [language(), level, best], () => drawLevels(level));

/** @type {(position: Position, hintsShown: number, isMove: boolean) => void} */
export function show(position, hintsShown, isMove) {
  const { level, commands, at } = position;
  const showing = ++showings;
  byId("game").hidden = false;
  byId("loading").hidden = byId("verdict").hidden = true;
  byId("game").className = level === "0" ? "lesson" : "";
  showTrouble(position.trouble);
  keepingFocus(() => {
    const mission = [...game.drawMission(position), ...drawHints(level, hintsShown)];
    redraw(byId("mission"), mission.map((part) => part.outerHTML), () => mission);
    showLevels(level);
    byId("steps").replaceChildren(...drawSteps(position));
    if (byId("moves")) redraw(byId("moves"), [language(), level, commands, at], () => drawMoves(position));
    const animation = game.draw(position, isMove);
    restrictMoves(position);
    if (animation) animation.then(() => showing === showings && showVerdict(position, isMove));
    else showVerdict(position, isMove);
  });
}
