// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Saves the player's wins and positions in the browser's storage, which all tabs share.
//
// All wins are stored as one item, {level: moves}, under the game's key. A tab merges the stored wins with its own
// before it writes, and again when another tab has written. Each level's position is a separate item. If the browser
// refuses storage, wins and positions last only until the page is closed.
import { game } from "./game.js";

/** The fewest moves with which the player has won each level. @type {Record<string, number>} */
export const best = {};

/** The position at which this tab left each level. It takes precedence over the stored position, which other tabs may
 * overwrite.
 * @type {Map<string, string>} */
const visited = new Map();

/** @param {string} key */
function read(key) {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/** @type {(key: string, text: string) => void} */
function write(key, text) {
  try {
    localStorage.setItem(key, text);
  } catch {
    // The storage is full or forbidden, and the game goes on without it.
  }
}

/** @type {() => Record<string, number>} */
function storedWins() {
  try {
    const wins = Object.entries(JSON.parse(read(game.key) ?? "{}"));
    return Object.fromEntries(wins.filter(([, moves]) => Number.isInteger(moves) && moves > 0));
  } catch {
    return {};
  }
}

/** Afterwards this tab and the storage both have the better result of each level. */
export function mergeWins() {
  const stored = storedWins();
  for (const [level, moves] of Object.entries(stored)) best[level] = Math.min(moves, best[level] ?? moves);
  if (Object.keys(best).some((level) => best[level] !== stored[level])) write(game.key, JSON.stringify(best));
}

/** @type {(level: string, moves: number) => void} */
export function recordWin(level, moves) {
  if (moves > 0) best[level] = Math.min(moves, best[level] ?? moves);
  mergeWins();
}

/** @type {(level: string, address: string, outlastsPage: boolean) => void} */
export function rememberPosition(level, address, outlastsPage) {
  visited.set(level, address);
  if (outlastsPage) write(`${game.key}/${level}`, address);
}

/** The address at which the player left the level, or "". @param {string} level */
export const rememberedPosition = (level) => visited.get(level) ?? read(`${game.key}/${level}`) ?? "";
