// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Plays a level's script to get a position (the game's state after some moves), and decides whether that position is
// won or over.
import { viewOf } from "./engine.js";
import { attacks, lesson } from "./levels.js";
import { currentPosition, navigate, ProgramFailure, setup, troubleOf } from "./shell.js";

/** @import {View} from "./view.js" */
/** @typedef {import("./shell.js").Position<View>} Position */

/** @param {string} level */
const raftOf = (level) => (level === "free" ? "0" : level);

/** Counts the commands that set up the nodes. These do not count as moves.
 * @param {string[]} commands */
export const setupOf = (commands) => commands.filter((command) => /^(nodes|start)\s/.test(command)).length;

/** The move that the lesson asks for. @param {Position} position */
export const wantedMove = ({ level, at }) => (level === "0" ? lesson[at] : undefined);

/** @param {Position} position */
export function isWon({ level, at, view }) {
  if (level === "0") return at === lesson.length && view.harm === undefined;
  return attacks.has(level) && view.harm !== undefined && view.harm.kind !== "unfair";
}

/** Can the lesson not go on? That happens only if it runs on a learner's Raft, and that Raft is wrong.
 * @param {Position} position */
export function isLessonStuck(position) {
  const { harm, now: { nodes, messages } } = position.view;
  const [verb, node, receiver] = wantedMove(position)?.split(" ") ?? [];
  const isLeader = nodes[Number(node) - 1]?.role === "leader";
  if (harm) return position.level === "0";
  if (verb === "deliver") return !messages.some(({ from, to }) => `${from} ${to}` === `${node} ${receiver}`);
  if (verb === "stabilize") return messages.length === 0;
  if (verb === "campaign") return isLeader;
  return ["propose", "read"].includes(verb) && !isLeader;
}

/** @param {Position} position */
export const isOver = (position) => position.view.harm !== undefined || isWon(position) || isLessonStuck(position);

/** @type {(level: string, commands: string[], at: number) => Promise<Position>} */
export async function positionAt(level, commands, at) {
  const view = await viewOf(raftOf(level), commands.slice(0, at).join(";"));
  return view.played < at ? positionAt(level, commands, view.played) : { level, commands, at, view };
}

/** Finds the last position before the program crashes or hangs. It adds the commands one at a time from the start, so
 * that the failing command runs only once. That matters, because each run that hangs takes five seconds.
 * @type {(level: string, script: string) => Promise<Position>} */
async function positionBeforeFailure(level, script) {
  const commands = script.split(/[;\n]/).map((command) => command.trim()).filter(Boolean);
  let position = await positionAt(level, commands, setupOf(commands));
  for (let at = position.at; at < commands.length; ++at) {
    try {
      position = await positionAt(level, commands, at + 1);
    } catch (error) {
      return { ...position, trouble: troubleOf(error, commands[at]) };
    }
  }
  return position;
}

/** A script that names no number of nodes gets that of its level. A script of the ./grade command gets the tests' three
 * nodes instead, so that the page shows what the test has seen.
 * @type {(level: string, script: string, at: number) => Promise<Position>} */
export async function openScript(level, script, at) {
  const opening = attacks.get(level)?.opening;
  if (opening && !/\bnodes\b/.test(script))
    return openScript(level, `${script && script === setup.script ? "nodes 3" : opening};${script}`, at + 1);
  try {
    const view = await viewOf(raftOf(level), script);
    const { commands } = view;
    const leavesLesson = level === "0" && commands.some((command, i) => command !== lesson[i]);
    const played = Math.min(commands.length, Math.max(at, setupOf(commands)));
    const opened = leavesLesson ? "free" : level;
    if (played === commands.length && view.played === played) return { level: opened, commands, at: played, view };
    return await positionAt(opened, commands, played);
  } catch (error) {
    if (error instanceof ProgramFailure) return positionBeforeFailure(level, script);
    throw error;
  }
}

/** Goes back to the first move. A level that has a number of nodes of its own gets that number again. */
export async function reset() {
  const { level, commands } = currentPosition();
  const opening = attacks.get(level)?.opening;
  const script = opening && !commands.includes(opening) ? [opening] : commands;
  navigate(await positionAt(level, script, setupOf(script)));
}

/** The text for "Copy script". For a level with a bug, it has the format of attacks.txt.
 * @param {Position} position */
export function copyOf({ level, commands, at }) {
  const played = commands.slice(0, at);
  if (!attacks.has(level)) return played.join("; ");
  return `raft_${level}() {\n${played.map((command) => `  ${command}\n`).join("")}}\n`;
}
