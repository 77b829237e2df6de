// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Parses the records that the C++ code writes about a cluster's state (testkit/attack/script_view.hpp) into a view.
// Nothing here needs a browser.

/**
 * @typedef {{id: number, role: string, term: number, vote: number, votes: number, snapshot: number, log: string,
 *            commit: number, away: number}} RaftNode
 * @typedef {{t: string, type: string, from: number, to: number, term: number, index: number, log_term: number,
 *            granted: number, entries: number, text: string}} Message
 * @typedef {{node: number, index: number, refused: number}} Read
 * @typedef {{kind: string, text: string, node: number, rival: number, index: number}} Harm
 * @typedef {RaftNode & Message & Read & Harm & {played: number}} ViewRecord
 * @typedef {{nodes: RaftNode[], messages: Message[], fates: Message[], reads: Read[]}} Frame
 */

/** One message of the last move: its receiver before and after it, and what the receiver sent.
 * @typedef {{message: Message, was: RaftNode, now: RaftNode, sent: Message[]}} Arrival */

/** @typedef {{commands: string[], played: number, frames: Frame[], now: Frame, arrivals: Arrival[], right: RaftNode[],
 *             harm?: Harm}} View */

/** @type {() => Frame} */
const emptyFrame = () => ({ nodes: [], messages: [], fates: [], reads: [] });

/** @param {ViewRecord[]} records */
function arrivalsIn(records) {
  /** @type {Arrival[]} */
  const arrivals = [];
  /** @type {Record<number, RaftNode>} */
  const latest = {};
  for (const record of records) {
    const last = arrivals.at(-1);
    if (record.t === "node" || record.t === "after") latest[record.id] = record;
    if (record.t === "after" && last && last.now === last.was) last.now = record;
    if (record.t === "sent") last?.sent.push(record);
    if (record.t === "arrival") arrivals.push({ message: record, was: latest[record.to], now: latest[record.to], sent: [] });
  }
  return arrivals;
}

/** @param {ViewRecord[]} records */
export function viewFrom(records) {
  /** @type {View} */
  const view = { commands: [], played: 0, frames: [], now: emptyFrame(), arrivals: arrivalsIn(records), right: [] };
  for (const record of records) {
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

/** Parses a node's log. An entry without a value is a new leader's no-op, and not a client's write.
 * @param {RaftNode} node */
export const entriesOf = (node) => node.log.split(" ").filter(Boolean).map((entry, at) => {
  const [term, value = ""] = entry.split("=");
  return { index: node.snapshot + at + 1, term: Number(term), value };
});

/** @type {(node: RaftNode, index: number) => {index: number, term: number, value: string} | undefined} */
export const entryAt = (node, index) => entriesOf(node)[index - node.snapshot - 1];

/** @param {RaftNode} node */
export const lastIndexOf = (node) => node.snapshot + entriesOf(node).length;

/** Returns the index of the first entry in the log of `one` that `other` lacks, or has with a different term.
 * @type {(one: RaftNode, other: RaftNode) => number | undefined} */
export const firstMissing = (one, other) =>
  entriesOf(one).find(({ index, term }) => index > other.snapshot && entryAt(other, index)?.term !== term)?.index;

/** @param {Frame} frame */
export const majorityOf = (frame) => Math.floor(frame.nodes.length / 2) + 1;

/** @param {Frame} frame */
export const committedIn = ({ nodes }) => Math.max(...nodes.map(({ commit }) => commit));

/** @type {(frame: Frame, node: RaftNode) => boolean} */
export const isOldLeader = ({ nodes }, node) =>
  node.role === "leader" && nodes.some(({ role, term }) => role === "leader" && term > node.term);
