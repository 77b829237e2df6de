// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Asks the C++ code to play a script and to return the resulting view. That code runs either as WebAssembly in the
// browser, or as a native program on the learner's machine.
import { isTask } from "./levels.js";
import { askProgram, ProgramFailure, say, setup } from "./shell.js";
import { viewFrom } from "./view.js";

/** @import {View, ViewRecord} from "./view.js" */
/** @typedef {{records: ViewRecord[]}} Answer */

const scriptBytesMax = 8000;

/** @type {{ccall(name: string, result: string, types: string[], values: string[]): string} | undefined} */
let compiled;

/** @type {(request: string) => Promise<Answer>} */
async function askWebAssembly(request) {
  const instance = compiled ?? await (await import(new URL("raft.js", import.meta.url).href)).default();
  compiled = undefined; // if the call below aborts, the next request must create a new instance
  const answer = instance.ccall("view", "string", ["string"], [request]);
  compiled = instance;
  return JSON.parse(answer);
}

/** Plays the script and returns its view. If that fails, it throws an error with a message for the player.
 * @type {(raft: string, script: string) => Promise<View>} */
export async function viewOf(raft, script) {
  if (new Blob([script]).size > scriptBytesMax) throw new Error(say("trouble.size", scriptBytesMax));
  const ask = setup.native ? askProgram : askWebAssembly;
  const { records } = /** @type {Answer} */ (await ask(`${raft} ${script.replaceAll("\0", "")}`));
  const [{ t, text }] = records;
  if (t === "error") throw new Error(say("trouble.script", text));
  if (t === "failure") throw new ProgramFailure(setup.native && !isTask(raft) ? say("own.failure", text, say("own.advice")) : text);
  return viewFrom(records);
}
