// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Says what the last move did and why, and how a correct Raft would differ. Nothing here needs a browser.
import { setbacksOf, whyNoChange } from "./reasons.js";
import { committedIn, entriesOf, entryAt, firstMissing, isOldLeader, lastIndexOf, majorityOf } from "./view.js";

/** @import {Sentence} from "./reasons.js" */
/** @import {Frame, RaftNode, Read, View} from "./view.js" */

/** A phone has room for about this many sentences. If there are more, the narration drops sentences that only describe
 * a change, and keeps those that explain a reason. */
const sentencesMax = 3;

/** Describes the most important change of a node between `was` and `now`, if there is any.
 * @type {(was: RaftNode, now: RaftNode) => Sentence[]} */
function changeOf(was, now) {
  const isNewTerm = now.term !== was.term;
  if (now.role !== "follower" && (now.role !== was.role || isNewTerm)) return [[`story.${now.role}`, now.id, now.term]];
  if (now.vote && (now.vote !== was.vote || isNewTerm)) return [["story.votes", now.id, now.vote]];
  if (now.role === "candidate" && now.votes > was.votes) return [["story.counts", now.id]];
  if (firstMissing(now, was)) return [["story.stores", now.id, lastIndexOf(now)]];
  return isNewTerm ? [["story.term", now.id, now.term]] : [];
}

/** @type {(was: RaftNode, now: RaftNode) => Sentence[]} */
function afterRestart(was, now) {
  const entry = firstMissing(was, now);
  const isVoteLost = was.vote !== 0 && now.vote !== was.vote;
  /** @type {Sentence[]} */
  const told = [[was.role === "follower" ? "story.restart" : "why.restart-follower", now.id]];
  if (entry) told.push(["why.entry-gone", entry]);
  if (isVoteLost) told.push(["why.vote-gone", was.vote]);
  if (!entry && !isVoteLost && (was.vote || was.log)) told.push([was.log ? "why.log-kept" : "why.vote-kept"]);
  return told;
}

/** Describes a node's answer to a read, and explains why that answer does not count as a stale read.
 * @type {(read: Read, frame: Frame) => Sentence[]} */
function afterAnswer({ node, index, refused }, frame) {
  if (refused) return [[frame.nodes[node - 1].role === "leader" ? "story.unread" : "why.unread", node]];
  const newest = frame.nodes.reduce((one, other) => (other.commit > one.commit ? other : one));
  const missed = entriesOf(newest).filter((entry) => entry.index > index);
  const write = missed.find(({ value }) => value);
  /** @type {Sentence} */
  const answer = ["story.answers", node, index];
  if (write) return [answer, [write.index > newest.commit ? "why.write-pending" : "why.write-later", write.index]];
  return [answer, index < newest.commit ? ["why.empty-entry", index + 1] : ["why.fresh"]];
}

/** Describes the direct effect of the last command, before any message was delivered.
 * @type {(view: View, words: string[]) => Sentence[]} */
function deedOf({ frames, now, arrivals }, [verb, id]) {
  const [was, node] = [frames[0], now].map(({ nodes }) => nodes[Number(id) - 1]);
  if (verb === "back") return [["story.back"]];
  if (["deliver", "lose", "stabilize"].includes(verb) && frames.every(({ fates }) => fates.length === 0))
    return [["why.no-message"]];
  if (!node) return [];
  if (verb === "restart") return afterRestart(was, node);
  if (verb === "away") return [["story.away", node.id]];
  if (verb === "campaign" && was.role === "leader") return [["why.no-timeout", node.id]];
  if ((verb === "propose" || verb === "beat") && was.role !== "leader") return [["why.only-leader", node.id]];
  if (verb === "beat") return [["story.beat", node.id]];
  if (verb === "read" && frames.every(({ reads }) => reads.length === 0))
    return [[entryAt(node, node.commit)?.term === node.term ? "why.read-asks" : "why.read-waits", node.id]];
  const hasCrashed = was.role !== "follower" && node.role === "follower" && verb !== "deliver" && verb !== "tick";
  return hasCrashed && arrivals.length === 0 ? afterRestart(was, node) : [];
}

/** @type {(view: View, verb: string) => Sentence[]} */
function lossesOf({ frames, now }, verb) {
  const lost = frames.flatMap(({ fates }) => fates).filter(({ t }) => t === "loss");
  if (lost.length === 0) return [];
  if (verb === "lose") return [[lost.length === 1 ? "story.lost" : "story.all-lost", lost.length]];
  const cut = now.nodes.filter(({ id, away }) => away && lost.some(({ from, to }) => from === id || to === id));
  return [cut.length === 1 ? ["why.cut-off", cut[0].id] : ["why.several-cut-off"]];
}

/** Describes the elections and writes that are stuck now that no message is in flight.
 * @type {(view: View) => Sentence[]} */
function standstillsOf({ frames, now }) {
  if (now.messages.length > 0) return [];
  const fates = frames.flatMap((frame) => frame.fates);
  return now.nodes.filter(({ id }) => fates.some(({ from, to }) => from === id || to === id)).flatMap((node) => {
    const last = entriesOf(node).at(-1);
    const copies = last ? now.nodes.filter((other) => entryAt(other, last.index)?.term === last.term).length : 0;
    /** @type {Sentence[]} */
    const told = [];
    if (node.role === "candidate") told.push(["why.too-few-votes", node.id, node.votes, majorityOf(now)]);
    if (node.role === "leader" && last && last.index > node.commit)
      told.push([copies < majorityOf(now) ? "why.too-few-copies" : "why.unconfirmed", last.index, node.id]);
    return told;
  });
}

/** Describes new leaders, and explains why a new leader does not win the level yet.
 * @type {(view: View, goal: string) => Sentence[]} */
function outcomesOf({ frames: [before], now, harm }, goal) {
  const elected = now.nodes.filter(({ role, term }, at) =>
    role === "leader" && (before.nodes[at].role !== role || before.nodes[at].term !== term));
  /** @type {Sentence[]} */
  const told = elected.map(({ id, term }) => ["story.leader", id, term]);
  const old = now.nodes.find((node, at) => isOldLeader(now, node) && !isOldLeader(before, before.nodes[at]));
  const wasLed = before.nodes.some(({ role, log }) => role === "leader" || log);
  if (old) told.push(["story.stale", old.id, old.term]);
  else if (elected.length > 0 && !harm && goal === "leaders" && wasLed) told.push(["why.other-term"]);
  else if (elected.length > 0 && !harm && goal !== "stale" && committedIn(before) > 0) told.push(["why.complete-log"]);
  return told;
}

/** A key for removing duplicates: if several nodes refuse one sender for the same reason, only the first refusal is
 * described.
 * @param {Sentence} sentence */
function topicOf([id, node, other]) {
  return /^why\.(log-|old-request|gap|conflict|voted$)/.test(id) ? `${id} ${other}` : `${id} ${node} ${other}`;
}

/** @type {(sentences: Sentence[]) => Sentence[]} */
const distinct = (sentences) =>
  sentences.filter((sentence, at) => sentences.findIndex((other) => topicOf(other) === topicOf(sentence)) === at);

/** Returns the sentences that narrate the last move. `goal` is the level's goal, as in levels.js.
 * @type {(view: View, level: string, goal: string) => Sentence[]} */
export function storyOf(view, level, goal) {
  const { frames, now, commands, arrivals, harm } = view;
  if (frames.length < 2) return [["story.start"]];
  const [before] = frames;
  const words = commands[view.played - 1].split(/\s+/);
  const read = frames.flatMap(({ reads }) => reads).at(-1);
  const setbacks = arrivals.flatMap((arrival) => setbacksOf(arrival, now, level));
  const answer = read ? afterAnswer(read, now).slice(0, harm ? 1 : 2) : [];
  const reasons = distinct([...deedOf(view, words), ...outcomesOf(view, goal), ...harm ? [] : setbacks,
    ...lossesOf(view, words[0]), ...harm ? [] : standstillsOf(view), ...answer]);

  const changes = now.nodes.flatMap((node, at) => changeOf(before.nodes[at], node))
    .filter(([id, node]) => id !== "story.leader" && !(id === "story.term" && setbacks.some((told) => told[1] === node)));
  if (committedIn(now) > committedIn(before)) changes.unshift(["story.committed", committedIn(now)]);
  const isAboutOneMessage = reasons.every(([id]) => /too-few|unconfirmed/.test(id)) && changes.length === 0;
  const last = arrivals.at(-1);
  const told = [...isAboutOneMessage && last ? [whyNoChange(last)] : [], ...reasons,
    ...changes.slice(0, Math.max(0, sentencesMax - reasons.length))];
  if (words.includes("twice") && now.messages.length > 0) told.push(["story.twice"]);
  return told.length > 0 ? told : [["story.nothing"]];
}

/** Returns a sentence on how a correct Raft would differ after the same moves.
 * @type {(view: View, goal: string) => Sentence | undefined} */
export function clueOf({ now, right, harm }, goal) {
  if (right.length === 0 || harm) return undefined;
  for (const [at, should] of right.entries()) {
    const node = now.nodes[at];
    const [missing, extra] = [firstMissing(should, node), firstMissing(node, should)];
    if (node.role !== should.role) return [`clue.${should.role}`, node.id];
    if (node.vote !== should.vote) return [should.vote ? "clue.vote" : "clue.no-vote", node.id, should.vote];
    if (missing && !extra) return ["clue.missing", node.id, missing];
    if (extra) return ["clue.entry", node.id, extra];
  }
  return [goal === "stale" ? "clue.read" : "clue.earlier"];
}
