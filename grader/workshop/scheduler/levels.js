// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The levels: "0" is the lesson, "1" to "11" have a bug, and "1-fixed" to "11-fixed" do not. Under ./grade step TEST
// there is one level instead, with the test's id as its name. The texts are in en.json and zh.json.
import { schedulesOf } from "./graph.js";
import { loadJson, say, setup } from "./shell.js";

/** @import {Graph} from "./graph.js" */

/** These levels do not reveal at once that a move was wrong, because trial and error would then solve them. */
export const puzzles = ["9", "10", "11"];
export const numbered = ["1", "2", "3", "4", "5", "6", "7", "8", ...puzzles];
export const lesson = ["a", "b", "a", "b"];

/** Each level's graphs: first for the buggy program, and then for the fixed program. The lesson has only the first.
 * @type {Graph[][]} */
let graphs = [];

/** The test's description, which ../stepped_test.cpp serves as test.json. */
export const test = { title: "", calls: 0, notice: "" };

export const isStepper = () => Boolean(setup.native) && setup.level !== "0";

export async function loadLevels() {
  if (isStepper()) Object.assign(test, await loadJson("test.json"));
  else graphs = await loadJson("graphs.json");
  if (!isStepper() && !Array.isArray(graphs)) throw new Error(say("trouble.graphs"));
  document.body.classList.toggle("stepper", isStepper());
}

/** @param {string} level */
export const isFixed = (level) => level.endsWith("-fixed");

/** @param {string} level */
export const numberOf = (level) => level.replace(/-fixed$/, "");

/** @param {string} level */
export const isLevel = (level) =>
  (isStepper() ? level === setup.level : level === "0" || numbered.includes(numberOf(level)));

/** @param {string} level */
export const graphOf = (level) => graphs[Number(numberOf(level))][isFixed(level) ? 1 : 0];

/** @param {string} level */
export function shortestWin(level) {
  if (isStepper() || !numbered.includes(level)) return undefined;
  return Math.min(...schedulesOf(graphOf(level)).filter(({ fails }) => fails).map(({ moves }) => moves.length));
}
