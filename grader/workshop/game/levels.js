// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The levels: "0" is the lesson, "1" to "8" are the Rafts of task 3j, "free" is a correct Raft, and "3a" to "3i" are a
// correct Raft with only the features up to that task. Their texts are in en.json and zh.json.

/** The levels with a bug. `shortest` is the length of the shortest known attack, as in
 * labs/03-raft/tests/3j/attacks.cpp. `report` is the GitHub path of a report of the same bug in a real system.
 * @type {Map<string, {shortest: number, goal: string, report: string, opening?: string}>} */
export const attacks = new Map([
  ["1", { shortest: 5, goal: "leaders", report: "mgodave/barge/issues/5" }],
  ["2", { shortest: 4, goal: "leaders", report: "ktoso/akka-raft/issues/45", opening: "nodes 5" }],
  ["3", { shortest: 10, goal: "lost", report: "sile/noraft/pull/22" }],
  ["4", { shortest: 8, goal: "stale", report: "etcd-io/etcd/issues/741" }],
  ["5", { shortest: 6, goal: "any", report: "nats-io/nats-server/issues/7564" }],
  ["6", { shortest: 5, goal: "any", report: "ktoso/akka-raft/issues/46" }],
  ["7", { shortest: 9, goal: "any", report: "ktoso/akka-raft/issues/32" }],
  ["8", { shortest: 10, goal: "any", report: "tikv/tikv/issues/1610" }],
]);

/** The first nine moves are an election and a write. The others teach the moves that levels 3 and 4 need. */
export const lesson = ["campaign 1", "campaign 3", "deliver 1 2", "restart 2", "deliver 3 2", "deliver 2 1",
  "stabilize", "propose 1 a", "stabilize",
  "away 1", "propose 1 b", "campaign 2", "stabilize", "read 1 1", "back", "stabilize",
  "campaign 1", "stabilize", "campaign 2", "stabilize"];

/** @param {string} level */
export const isTask = (level) => /^3[a-i]$/.test(level);

/** @param {string} level */
export const isLevel = (level) => /^([0-8]|free)$/.test(level) || isTask(level);

/** @param {string} level */
export const movesMax = (level) => (isTask(level) ? 200 : 60);
