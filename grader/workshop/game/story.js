// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Says what the last move did, by comparing the frames before and after it, and draws the logs.
import { entriesOf, isOldLeader } from "./engine.js";
import { html, say } from "./shell.js";

/** @import {Frame, Harm, RaftNode, View} from "./engine.js" */

/** The one change of a node that matters most. @type {(was: RaftNode, now: RaftNode) => string} */
function changeOf(was, now) {
  const isNewTerm = now.term !== was.term;
  if (now.role !== "follower" && (now.role !== was.role || isNewTerm)) return say(`story.${now.role}`, now.id, now.term);
  if (now.role !== was.role) return say("story.follower", now.id, now.term);
  if (now.vote && (now.vote !== was.vote || isNewTerm)) return say("story.votes", now.id, now.vote);
  if (now.role === "candidate" && now.votes > was.votes) return say("story.counts", now.id);
  if (isNewTerm) return say("story.term", now.id, now.term);
  const last = entriesOf(now).at(-1);
  if (last && !was.log.startsWith(now.log)) return say("story.stores", now.id, last.index);
  return "";
}

/** @param {View} view */
function sentencesOf({ frames, now, commands }) {
  if (frames.length < 2) return [say("story.start")];
  const [before] = frames;
  const [verb, node] = commands[commands.length - 1].split(/\s+/);
  const told = ["restart", "away", "back", "beat", "read"].includes(verb) ? [say(`story.${verb}`, node)] : [];
  const leadersLast = [...now.nodes].sort((a, b) => Number(a.role === "leader") - Number(b.role === "leader"));
  told.push(...leadersLast.map((each) => changeOf(before.nodes[each.id - 1], each)));
  const deposed = now.nodes.find((each, at) => isOldLeader(now, each) && !isOldLeader(before, before.nodes[at]));
  if (deposed) told.push(say("story.stale", deposed.id, deposed.term));
  const [wasCommitted, committed] = [before, now].map(({ nodes }) => Math.max(...nodes.map(({ commit }) => commit)));
  if (committed > wasCommitted) told.push(say("story.committed", committed));
  const read = frames.flatMap(({ reads }) => reads).at(-1);
  if (read) told.push(say(read.refused ? "story.unread" : "story.answers", read.node, read.index));

  const [arrived, answer] = [before.fates.at(-1), now.messages.at(-1)];
  const wasAsked = verb === "deliver" && arrived?.t === "arrival" && !arrived.type.endsWith("Response");
  if (wasAsked && answer?.type.endsWith("Response") && answer.from === arrived.to && !answer.granted)
    told.push(say(answer.type.includes("Vote") ? "story.refuses" : "story.rejects", answer.from, answer.to));
  const lost = frames.flatMap(({ fates }) => fates).filter(({ t }) => t === "loss").length;
  if (lost > 0) told.push(say(lost === 1 ? "story.lost" : "story.all-lost", lost));
  if (commands[commands.length - 1].endsWith("twice")) told.push(say("story.twice"));
  return told.some(Boolean) ? told : [say("story.nothing")];
}

/** How a right Raft would differ now, after the same moves. @param {View} view */
function clueOf({ now, right }) {
  for (const [at, should] of right.entries()) {
    const { id, role, vote, log } = now.nodes[at];
    if (role !== should.role) return say("clue.role", id, say(`role.${should.role}`));
    if (vote !== should.vote) return say(should.vote ? "clue.vote" : "clue.no-vote", id, should.vote);
    if (log !== should.log) return say("clue.log", id);
  }
  return say("clue.earlier");
}

/** @param {View} view */
export function drawStory(view) {
  const story = html("p", {}, sentencesOf(view).filter(Boolean).join(" "));
  if (view.right.length === 0 || view.harm) return [story];
  return [html("p", { class: "banner warn" }, html("b", {}, say("clue.title")), " ", clueOf(view)), story];
}

/** @type {(node: RaftNode, index: number, harm?: Harm) => Element} */
function drawEntry(node, index, harm) {
  const entry = entriesOf(node)[index - node.snapshot - 1];
  const mark = harm?.index === index && harm.node === node.id ? "harmed" : "";
  if (index <= node.snapshot) return html("td", { class: "entry committed" }, say("log.snapshot"));
  if (!entry) return html("td", { class: mark }, mark && "✕");
  const isFiller = entry.value === `${index}:${entry.term}`; // the value of an entry whose script names none
  const isCommitted = index <= node.commit;
  return html("td", { class: `entry ${isCommitted ? "committed" : ""} ${mark}` },
    `t${entry.term} `, html("b", {}, isFiller ? "" : entry.value), isCommitted ? " ✓" : "");
}

/** @type {(frame: Frame, harm?: Harm) => Element[]} */
export function drawLogs({ nodes }, harm) {
  const length = Math.max(5, harm?.index ?? 0, ...nodes.map((node) => node.snapshot + entriesOf(node).length));
  const indexes = Array.from({ length }, (_, at) => at + 1);
  const head = html("tr", {}, ...[say("log.title"), ...indexes].map((text) => html("th", { scope: "col" }, `${text}`)));
  const rows = nodes.map((node) =>
    html("tr", {}, html("th", { scope: "row" }, `n${node.id}`), ...indexes.map((index) => drawEntry(node, index, harm))));
  return [html("table", {}, head, ...rows), html("p", { class: "faint" }, say("log.legend"))];
}
