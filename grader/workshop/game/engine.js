// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Asks the C++ code for the view of a script (testkit/attack/script_view.hpp): in WebAssembly, or through the grader.
import { askProgram, ProgramFailure, say, setup } from "./shell.js";

/**
 * @typedef {{id: number, role: string, term: number, vote: number, votes: number, snapshot: number, log: string,
 *            commit: number, away: number}} RaftNode
 * @typedef {{t: string, type: string, from: number, to: number, term: number, index: number, granted: number,
 *            entries: number, text: string}} Message
 * @typedef {{node: number, index: number, refused: number}} Read
 * @typedef {{kind: string, text: string, node: number, rival: number, index: number}} Harm
 * @typedef {{nodes: RaftNode[], messages: Message[], fates: Message[], reads: Read[]}} Frame
 * @typedef {{commands: string[], played: number, frames: Frame[], now: Frame, right: RaftNode[], harm?: Harm}} View
 * @typedef {{records: (RaftNode & Message & Read & Harm & {played: number})[]}} Answer
 */

const scriptBytesMax = 8000;

/** @type {{ccall(name: string, result: string, types: string[], values: string[]): string} | undefined} */
let compiled;

/** @type {(request: string) => Promise<Answer>} */
async function askWebAssembly(request) {
  const instance = compiled ?? await (await import(new URL("raft.js", import.meta.url).href)).default();
  compiled = undefined; // an instance that aborts is of no further use
  const answer = instance.ccall("view", "string", ["string"], [request]);
  compiled = instance;
  return JSON.parse(answer);
}

/** @type {() => Frame} */
const emptyFrame = () => ({ nodes: [], messages: [], fates: [], reads: [] });

/** Throws an error whose message is for the player. @type {(raft: string, script: string) => Promise<View>} */
export async function viewOf(raft, script) {
  if (new Blob([script]).size > scriptBytesMax) throw new Error(say("trouble.size", scriptBytesMax));
  const ask = setup.native ? askProgram : askWebAssembly;
  const { records } = /** @type {Answer} */ (await ask(`${raft} ${script.replaceAll("\0", "")}`));
  /** @type {View} */
  const view = { commands: [], played: 0, frames: [], now: emptyFrame(), right: [] };
  for (const record of records) {
    if (record.t === "error") throw new Error(say("trouble.script", record.text));
    if (record.t === "failure") throw new ProgramFailure(record.text);
    if (record.t === "command") view.commands.push(record.text);
    if (record.t === "frame") view.frames.push(view.now = emptyFrame());
    if (record.t === "node") view.now.nodes.push(record);
    if (record.t === "message") view.now.messages.push(record);
    if (record.t === "arrival" || record.t === "loss") view.now.fates.push(record);
    if (record.t === "read") view.now.reads.push(record);
    if (record.t === "right") view.right.push(record);
    if (record.t === "harm") view.harm = record;
    if (record.t === "end") view.played = record.played;
  }
  return view;
}

/** @param {RaftNode} node */
export const entriesOf = (node) => node.log.split(" ").filter(Boolean).map((entry, at) => {
  const [term, value = ""] = entry.split("=");
  return { index: node.snapshot + at + 1, term: Number(term), value };
});

/** @param {Frame} frame */
export const majorityOf = (frame) => Math.floor(frame.nodes.length / 2) + 1;

/** @type {(frame: Frame, node: RaftNode) => boolean} */
export const isOldLeader = ({ nodes }, node) =>
  node.role === "leader" && nodes.some(({ role, term }) => role === "leader" && term > node.term);
