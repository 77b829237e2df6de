// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Loads setup.json, which tells the page where and how it is served. Either ../step.cpp or the build of the static site
// writes that file.
import { courseOf } from "./address.js";
import { post } from "./dom.js";
import { loadJson, say } from "./words.js";

/**
 * @typedef {object} Setup
 * @property {boolean} [native]  does a program on this machine compute the views?
 * @property {string} [level]  the level to open if the URL names neither a level nor a script
 * @property {string} [script]  the script to play in that case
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

/** Thrown if the script is valid, but the program has crashed or hung. The shell's error message names the move that
 * caused the failure. */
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
