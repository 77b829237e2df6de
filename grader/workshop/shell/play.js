// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Handles clicks and URL changes one at a time, and turns each into a new position. This module owns the current
// position.
import { addressOf, fieldsOf, publicAddressOf } from "./address.js";
import { copy } from "./buttons.js";
import { byId, keep, kept, releaseFocusAfterClicks } from "./dom.js";
import { firstMoveOf, game, movesOf, scriptOf, setGame } from "./game.js";
import { chooseLanguage, show, showLevels, showTrouble } from "./screen.js";
import { loadSetup, setup, troubleOf } from "./setup.js";
import { mergeWins, recordWin, rememberedPosition, rememberPosition } from "./store.js";
import { language, loadWords, say } from "./words.js";

/** @import {Game, Position} from "./game.js" */

/** @type {Position} */
let position;
let hintsShown = 0;
let isLanguageChosen = false;
let queue = Promise.resolve();

export const currentPosition = () => position;

/** Redraws the current position. A game calls this after an action that changes only the display. */
export const showAgain = () => show(position, hintsShown, false);

const editor = () => /** @type {HTMLTextAreaElement | null} */ (document.getElementById("script"));

/** The level and script at which the ./grade command opens the page. */
const opening = () => `${setup.level} ${setup.script}`;

/** Writes the position into the URL. The history state `opening` marks the entry as written by this page, so that going
 * Back to a level's start does not resume the stored position.
 * @param {"pushState" | "replaceState"} how */
const writeAddress = (how) =>
  history[how]({ opening: opening(), hintsShown }, "", addressOf(position) + (isLanguageChosen ? `&lang=${language()}` : ""));

/** @param {number} count */
function showHints(count) {
  hintsShown = count;
  keep({ hintsShown });
  showAgain();
}

/** Remembers the position. It goes into the browser's storage only if the player has played, and not merely opened a
 * link. A position in the learner's own code is never stored there.
 * @param {boolean} isPlayed */
function remember(isPlayed) {
  const { level, commands } = position;
  const isOwnCode = setup.native && level !== "0" && !game.levels.includes(game.listedAs?.(level) ?? level);
  if (isPlayed || commands.length > firstMoveOf(commands)) rememberPosition(level, addressOf(position), isPlayed && !isOwnCode);
}

/** @param {Position} next */
function arrive(next, isMove = false) {
  if (next.level !== position?.level) hintsShown = 0;
  if (game.isWon(next)) recordWin(next.level, movesOf(next));
  game.onArrival?.(next, position);
  position = next;
  remember(false);
  const field = editor();
  if (field) field.value = game.scriptOf?.(next.commands) ?? next.commands.join("\n");
  show(position, hintsShown, isMove);
}

/** Shows the position, and adds it to the browser's history. @param {Position} next */
export function navigate(next, isMove = false) {
  arrive(next, isMove);
  remember(true);
  writeAddress("pushState");
}

/** @param {number} at */
async function goTo(at) {
  navigate(await game.positionAt(position.level, position.commands, at), at === position.at + 1);
}

/** @param {string} command */
export async function makeMove(command) {
  const { level, commands, at } = position;
  if (movesOf(position) >= game.movesMax(level)) throw new Error(say("trouble.moves", game.movesMax(level)));
  const isRedo = commands[at] === command;
  navigate(await game.positionAt(level, isRedo ? commands : [...commands.slice(0, at), command], at + 1), true);
}

/** Returns the position at which the player left the level, or the level's start if there is none.
 * @param {string} level */
async function resume(level) {
  const { script, at } = fieldsOf(rememberedPosition(level));
  const left = script ? await game.open(level, script, at).catch(() => undefined) : undefined;
  return left?.level === level ? left : game.open(level, "", Infinity);
}

/** @type {Record<string, (value: string, pressed: HTMLElement) => unknown>} */
const actions = {
  move: makeMove,
  go: (at) => goTo(Number(at)),
  undo: () => goTo(position.at - 1),
  redo: () => goTo(position.at + 1),
  reset: () => goTo(firstMoveOf(position.commands)),
  run: async () => navigate(await game.open(position.level, editor()?.value ?? "", Infinity)),
  "copy-script": (_, pressed) => copy(game.copyOf?.(position) ?? scriptOf(position.commands.slice(0, position.at)), pressed),
  "copy-link": (_, pressed) => copy(new URL(addressOf(position), publicAddressOf(setup, location) ?? location.href).href, pressed),
  challenge(_, pressed) {
    const address = publicAddressOf(setup, location);
    const link = address ? new URL(`#level=${position.level}`, address) : say("win.no-link", say("title"));
    return copy(say("win.boast", position.level, movesOf(position), link), pressed);
  },
  async level(level) {
    arrive(await resume(level));
    writeAddress("pushState");
    scrollTo(0, 0);
  },
  hint: () => showHints(hintsShown + 1),
  "hide-hints": () => showHints(0),
  language() {
    isLanguageChosen = true;
    chooseLanguage(language() === "zh" ? "en" : "zh");
    showAgain();
    writeAddress("replaceState");
  },
};

/** Opens the position in the URL. If its script is invalid, the level opens at its start, and the script is put into
 * the editor. */
async function openAddress() {
  const { lang } = fieldsOf(location.hash);
  if (lang) {
    isLanguageChosen = true;
    chooseLanguage(lang);
  }
  // The URL may be left over from an earlier ./grade command, which served another test, or found another schedule
  // before an edit. The position of the current command replaces it.
  if (setup.native && (kept("opening") ?? opening()) !== opening())
    history.replaceState(null, "", location.pathname + (lang ? `#lang=${lang}` : ""));
  const fields = fieldsOf(location.hash);
  const isNamed = Boolean(fields.level || fields.script);
  const { level = "0", script = "" } = isNamed ? fields : setup;
  const field = editor();
  try {
    if (!game.isLevel(level)) throw new Error(say("trouble.level"));
    arrive(await (script || kept("opening") ? game.open(level, script, fields.at) : resume(level)));
    if (kept("hintsShown") > hintsShown) showHints(kept("hintsShown"));
    // When the page is served locally and its URL names no position, do not write one into it. A reload then opens the
    // level and script that the ./grade command has named, which may have changed.
    if (!script && (isNamed || !setup.native)) writeAddress("replaceState");
  } catch (error) {
    arrive({ ...await game.open(game.isLevel(level) ? level : "0", "", Infinity), trouble: troubleOf(error) });
    if (field) field.value = script;
  }
  const isListed = level === "0" || game.levels.includes(game.listedAs?.(level) ?? level);
  if (script && (position.trouble || (setup.native && !isListed))) field?.closest("details")?.setAttribute("open", "");
}

/** Queues `work`, so that only one action runs at a time. If `work` throws, the page shows the error, and the position
 * does not change.
 * @type {(work: () => unknown, command?: string) => void} */
export function attempt(work, command) {
  queue = queue.then(async () => {
    byId("game").setAttribute("aria-busy", "true");
    try {
      await work();
    } catch (error) {
      if (position) position = { ...position, trouble: troubleOf(error, command) };  // it stays until the next move
      showTrouble(troubleOf(error, command));
      byId("loading").textContent = troubleOf(error);
      if (!position) dispatchEvent(new Event("loadingfailed"));
    }
    byId("game").setAttribute("aria-busy", "false");
  });
}

/** @param {MouseEvent} event */
function onClick({ target }) {
  const pressed = target instanceof Element ? target.closest("button") : null;
  const { do: action, with: value = "" } = pressed?.dataset ?? {};
  // Ignore clicks while a move is in progress, because the buttons still belong to the previous position.
  if (!pressed || !action || !position || byId("game").getAttribute("aria-busy") === "true") return;
  attempt(() => (game.actions?.[action] ?? actions[action])(value, pressed), action === "move" ? value : undefined);
}

/** @param {StorageEvent} event */
function onOtherTab({ key }) {
  if (key !== game.key) return;
  mergeWins();
  if (position) showLevels(position.level);
}

/** @type {<View>(chosen: Game<View>) => void} */
export function startGame(chosen) {
  setGame(chosen);
  mergeWins();
  releaseFocusAfterClicks();
  document.addEventListener("click", onClick);
  addEventListener("hashchange", () => attempt(openAddress));
  addEventListener("storage", onOtherTab);
  attempt(async () => {
    await Promise.all([loadSetup(), loadWords(game.hintsFile)]);
    chooseLanguage(setup.language ?? navigator.language);
    await game.load?.();
    await openAddress();
  });
}
