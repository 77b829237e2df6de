// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Where the page runs. ../step.cpp or the build of the static files writes setup.json.
import { courseOf } from "./address.js";
import { post } from "./dom.js";
import { loadJson, say } from "./words.js";

/**
 * @typedef {object} Setup
 * @property {boolean} [native]  does a program on this machine compute the views?
 * @property {string} [level]  where the page opens if its address names nothing
 * @property {string} [script]  likewise
 * @property {string} [language]
 * @property {string} [course]  the address of the course's home page
 * @property {string} [address]  the public address of this game, for links that leave the machine or the room
 */

/** @type {Setup} */
export const setup = {};

export async function loadSetup() {
  Object.assign(setup, await loadJson("setup.json"));
  setup.course = courseOf(setup, location);
}

/** The script is fine, but the program has crashed or hung. The shell names the move that did it. */
export class ProgramFailure extends Error {}

/** Sends one line to the native program, and returns the JSON that it answers. If the program fails, the answer is
 * {records: [{t: "failure", text}]}. @type {(request: string) => Promise<unknown>} */
export async function askProgram(request) {
  try {
    return await post("view", { request });
  } catch {
    throw new Error(say("trouble.server"));
  }
}

/** @type {(error: unknown, command?: string) => string} */
export function troubleOf(error, command) {
  const text = error instanceof Error ? error.message : String(error);
  return error instanceof ProgramFailure && command ? say("trouble.failure", command, text) : text;
}
