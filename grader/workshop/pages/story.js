// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Interprets a view of a cluster: finds the sides of a partition and the real leader, and describes them in two
// sentences. All functions are pure.
import { nameOf, say } from "./words.js";

/** @typedef {{id: number, role: string, term: number, name?: string, vote?: number, votes?: number,
 *             elapsed?: number, timeout?: number, is_reference?: boolean, is_stopped?: boolean}} RaftNode */
/** @typedef {{from: number, to: number, type: string, left_ms: number, granted?: boolean, entries?: number}} Message */
/** @typedef {{nodes: RaftNode[], cuts: number[][], messages: Message[], delay_ms: number}} View */

/** @type {(view: View, a: number, b: number) => boolean} */
export const isCut = (view, a, b) => a !== b && view.cuts.some((ends) => ends.includes(a) && ends.includes(b));

/** @param {View} view */
export const quorumOf = (view) => Math.floor(view.nodes.length / 2) + 1;

/** @type {(view: View, node: RaftNode) => number} */
const reachOf = (view, node) => view.nodes.filter(({ id, role }) => role !== "down" && !isCut(view, node.id, id)).length;

/** @type {(view: View, node: RaftNode) => boolean} */
export const hasQuorum = (view, node) => node.role !== "down" && reachOf(view, node) >= quorumOf(view);

/** Returns the role to display. A leader is shown as "stale" if it cannot reach a quorum, or if there is a leader with
 * a higher term.
 * @type {(view: View, node: RaftNode) => string} */
export function roleOf(view, node) {
  const hasSuccessor = view.nodes.some((other) => other.role === "leader" && other.term > node.term);
  return node.role === "leader" && (hasSuccessor || !hasQuorum(view, node)) ? "stale" : node.role;
}

/** If the cuts split the cluster into two separate sides, returns both sides, the smaller one first. Otherwise returns
 * all nodes as one side.
 * @param {View} view */
export function sidesOf(view) {
  const near = view.nodes.filter(({ id }) => !isCut(view, 1, id));
  const far = view.nodes.filter(({ id }) => isCut(view, 1, id));
  const isClean = far.length > 0 && near.every((a) => far.every((b) => isCut(view, a.id, b.id)));
  return isClean ? [near, far].sort((a, b) => a.length - b.length) : [view.nodes];
}

/** A node's name for a sentence. Unicode isolate marks keep a right-to-left name from reordering the sentence.
 * @param {RaftNode} node */
const who = (node) => (node.name && !node.is_reference ? `\u2068${node.name}\u2069` : nameOf(node.id));

/** @param {View} view */
export function narrate(view) {
  const count = view.nodes.length;
  const quorum = quorumOf(view);
  const able = view.nodes.filter((node) => hasQuorum(view, node)).sort((a, b) => b.term - a.term);
  if (able.length === 0) return { tone: "bad", line: say("story.no-quorum"), why: say("story.too-few", quorum, count) };

  const stale = view.nodes.find((node) => roleOf(view, node) === "stale");
  /** @type {(tone: string, line: string, why: string) => Record<string, string>} */
  const story = (tone, line, why) => ({ tone, line, why: stale ? say("story.stale", who(stale), stale.term) : why });
  const leader = able.find((node) => roleOf(view, node) === "leader");
  if (leader) {
    const line = say(leader.votes ? "story.leads-with" : "story.leads", who(leader), leader.term, leader.votes, count);
    const reach = reachOf(view, leader);
    return story("good", line, say(reach < count ? "story.survives" : "story.heartbeats", reach, count, quorum));
  }
  const candidate = able.find((node) => node.role === "candidate");
  if (!candidate) return story("faint", say("story.waits"), say("story.timers"));
  return story("warn", say("story.stands", who(candidate), candidate.term), say("story.needs", quorum, count));
}

/** Returns advice for the host about nodes that have left or were ejected, because no button restarts such nodes.
 * Returns "" while every cluster has a quorum and a node to spare.
 * @param {View[]} clusters */
export function adviceFor(clusters) {
  const troubles = clusters.flatMap((view, i) => {
    const gone = view.nodes.filter((node) => node.role === "down" && !node.is_stopped).length;
    if (gone === 0) return [];
    if (!view.nodes.some((node) => hasQuorum(view, node))) return [say("advice.no-quorum", i + 1, gone, view.nodes.length)];
    return view.nodes.length - gone > quorumOf(view) ? [] : [say("advice.no-spare", i + 1, gone, view.nodes.length)];
  });
  return troubles.length === 0 ? "" : `${troubles[0]} ${say("advice.deal")}`;
}
