// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Turns a script into a position. The view of a level is looked up in its recorded graph. The view of a test is
// computed by the test's own program.
//
// A script is a string of moves without spaces, such as "abb1a" (testkit/explore/view/moves.hpp). A test's script
// begins with a prefix such as "2:weak:", which selects the call of explore() and the memory model.
import { hasFailed, viewIn } from "./graph.js";
import { graphOf, isFixed, isStepper, lesson, test } from "./levels.js";
import { askProgram, currentPosition, navigate, ProgramFailure, say, setup } from "./shell.js";

/** @import {View} from "./graph.js" */
/** `span`: how many moves the last click has made.
 * @typedef {import("./shell.js").Position<View> & {span?: number}} Position */

const scriptBytesMax = 60_000;
const lineMovesMax = 30;

export const firstMove = () => (isStepper() ? 1 : 0);

/** @param {Position} position */
export const playedMoves = ({ commands, at }) => commands.slice(firstMove(), at);

/** @param {Position} position */
export function isWon({ level, view }) {
  return !isStepper() && (isFixed(level) ? view.end === "passed" : hasFailed(view));
}

/** @type {(opening: string, moves: string[]) => Promise<View>} */
async function askTest(opening, moves) {
  const [call, memory] = opening.split(":");
  const answer = /** @type {View & {records?: {text: string}[]}} */ (
    await askProgram(`${call} ${memory.replace("-", " ")}; ${moves.join("")}`));
  if (answer.records) throw new ProgramFailure(answer.records[0].text);
  if (!answer.threads) throw new Error(say("trouble.schedule"));
  return answer;
}

/** @type {(level: string, commands: string[], at: number) => Promise<Position>} */
export async function positionAt(level, commands, at) {
  const moves = commands.slice(firstMove(), at);
  const view = isStepper() ? await askTest(commands[0], moves) : viewIn(graphOf(level), moves);
  const played = firstMove() + view.played;
  if (view.played < moves.length)
    return { level, commands: commands.slice(0, played), at: played, view, trouble: say("trouble.misfit", view.played + 1) };
  return { level, commands, at, view, trouble: view.edited && say("trouble.edited", view.edited) };
}

/** @param {string} script */
function commandsOf(script) {
  if (script.length > scriptBytesMax) throw new Error(say("trouble.size", scriptBytesMax));
  const [opening = "", call] = script.match(/^(\d+):(?:unfair-)?(?:weak|sequential):/) ?? [];
  const moves = script.slice(opening.length).match(/[a-p](?:\d\d?(?:\.\d\d?)*)?/g) ?? [];
  const isOpened = isStepper() ? Number(call) >= 1 && Number(call) <= test.calls : opening === "";
  if (!isOpened || opening + moves.join("") !== script) throw new Error(say("trouble.schedule"));
  return opening ? [opening, ...moves] : [...moves];
}

/** Opens a script at move number `at`. When one test is being stepped through, `level` is ignored: the shell may pass
 * the lesson's level "0" as a fallback, but only that test exists.
 * @type {(level: string, script: string, at: number) => Promise<Position>} */
export async function openScript(level, script, at) {
  const commands = commandsOf(script || (isStepper() ? setup.script ?? "" : ""));
  if (isStepper()) {
    const wanted = Math.max(1, Math.min(at, commands.length));
    return positionAt(setup.level ?? "", commands, wanted).catch(async (error) => {
      if (!(error instanceof ProgramFailure) || wanted === 1) throw error;
      return { ...await positionAt(setup.level ?? "", commands, 1), trouble: error.message };
    });
  }
  if (level === "0" && commands.some((move, i) => move !== lesson[i])) throw new Error(say("trouble.lesson"));
  return positionAt(level, commands, Math.min(at, commands.length));
}

/** Runs one source line of a thread. It repeats the thread's default move while the thread is at `place`, or in a
 * function that was called from there. It stops early when a new thread has started, because the player then has a new
 * choice.
 * @type {(thread: number, place: string) => Promise<void>} */
export async function runLine(thread, place) {
  /** @type {Position} */
  let position = currentPosition();
  let span = 0;
  const threadCount = position.view.threads.length;
  const goesOn = ({ view } = position) => !view.end && view.threads.length === threadCount &&
    view.threads[thread].state === "ready" && view.threads[thread].stack.includes(place);
  do {
    const { level, commands, at, view } = position;
    const move = view.offers.find((offer) => offer.thread === thread)?.move;
    if (!move) break;
    position = await positionAt(level, commands[at] === move ? commands : [...commands.slice(0, at), move], at + 1);
  } while (++span < lineMovesMax && goesOn());
  navigate(Object.assign(position, { span }), true);
}
