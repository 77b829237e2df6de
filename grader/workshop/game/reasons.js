// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Explains why a message had its effect, or why it had none. Each explanation is derived from the receiver's state
// before and after the message, so it is also true for a buggy Raft. Nothing here needs a browser.
import { entriesOf, entryAt, firstMissing, lastIndexOf } from "./view.js";

/** @import {Arrival, Frame} from "./view.js" */
/** A sentence's id, and its values. @typedef {[string, ...number[]]} Sentence */

/** @type {(arrival: Arrival, level: string) => Sentence} */
function whyNoVote({ message, was }, level) {
  const { from, to, term } = message;
  if (was.term === term && was.role === "leader") return ["why.leads", to, from, term];
  if (was.term === term && was.vote === to) return ["why.voted-self", to, from, term];
  if (was.term === term && was.vote && was.vote !== from) return ["why.voted", to, from, term, was.vote];
  const lastTerm = entriesOf(was).at(-1)?.term ?? 0;
  // The Raft of level 3 compares logs only by their length, as that level's description tells the player.
  const isByLength = level === "3" || message.log_term === lastTerm || message.index === 0;
  if (message.index < lastIndexOf(was) && isByLength) return ["why.log-shorter", to, from];
  if (message.log_term < lastTerm) return ["why.log-older", to, from, message.log_term, lastTerm];
  return ["story.refuses", to, from];
}

/** @type {(arrival: Arrival) => Sentence} */
function whyNotStored({ message: { from, to, index, log_term }, was }) {
  if (index > lastIndexOf(was)) return ["why.gap", to, from, lastIndexOf(was) + 1];
  return entryAt(was, index)?.term === log_term ? ["story.rejects", to, from] : ["why.conflict", to, from, index];
}

/** Why a leader or a candidate has become a follower. @type {(arrival: Arrival, end: Frame) => Sentence} */
function whyFollower({ message: { from, to, term, type }, was }, end) {
  if (term > was.term) return [was.role === "leader" ? "why.deposed" : "why.overtaken", to, from, term];
  const winner = type.includes("Vote") ? end.nodes.find((node) => node.role === "leader" && node.term === term)?.id : from;
  return winner ? ["why.taken", to, term, winner] : ["why.outvoted", to, term];
}

/** Explains what went wrong for a node because of this message: the receiver refused the request, stepped down, or
 * overwrote an entry.
 * @type {(arrival: Arrival, end: Frame, level: string) => Sentence[]} */
export function setbacksOf(arrival, end, level) {
  const { message, was, now, sent } = arrival;
  const { from, to, term, type } = message;
  const isRequest = !type.endsWith("Response");
  if (term < was.term) return isRequest ? [["why.old-request", to, from, term, was.term]] : [];
  /** @type {Sentence[]} */
  const told = [];
  if (was.role !== "follower" && now.role === "follower") told.push(whyFollower(arrival, end));
  if (isRequest && sent.some((answer) => answer.to === from && answer.type.endsWith("Response") && !answer.granted))
    told.push(type.includes("Vote") ? whyNoVote(arrival, level) : whyNotStored(arrival));
  const replaced = firstMissing(was, now);
  if (replaced) told.push([replaced > was.commit ? "why.overwritten" : "why.replaced", to, from, replaced]);
  return told;
}

/** Why a message has changed no role, vote or log. @type {(arrival: Arrival) => Sentence} */
export function whyNoChange({ message: { from, to, term, type, granted, index }, was, now }) {
  if (term < was.term) return ["why.old-answer", to, from, term, was.term];
  if (type.endsWith("VoteResponse")) {
    if (was.role === "leader") return ["why.has-won", to, from];
    if (was.role === "follower") return ["why.no-candidate", to, from];
    return [granted ? "why.vote-again" : "why.may-still-win", to, from];
  }
  if (type === "RequestVote") return ["why.same-vote", to, from];
  if (type === "AppendEntries") return now.commit > was.commit ? ["story.learns", to, now.commit] : ["why.no-news", to, from];
  if (type !== "AppendResponse") return ["story.nothing"];
  if (was.role !== "leader") return ["why.no-leader", to, from];
  return granted ? ["story.confirmed", to, from, index] : ["why.retries", to, from];
}
