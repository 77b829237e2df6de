// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Helpers that the board and the panels share: icons, and functions that draw, describe and identify a message.
import { html, iconOf, say } from "./shell.js";

/** @import {Message} from "./view.js" */

/** @type {Record<string, string>} */
const icons = {
  campaign: "M12 6a8 8 0 1 0 .01 0M12 10v4l3 2M9 2h6",
  restart: "M13 2 4 14h7l-1 8 10-13h-7z",
  away: "M2 12h6M16 12h6M14 4l-4 16",
  back: "M2 12h20M7 7l-5 5 5 5M17 7l5 5-5 5",
  propose: "M4 20l1-5L16 4l4 4L9 19zM14 6l4 4",
  read: "M2 12q10-14 20 0-10 14-20 0M12 9a3 3 0 1 0 .01 0",
  beat: "M2 12h5l3-8 4 16 3-8h5",
  deliver: "M3 12h17M13 5l7 7-7 7",
  twice: "M9 9h12v12H9zM5 15H3V3h12v2",
  lose: "M4 7h16M9 3h6M6 7l1 14h10l1-14",
  crown: "M3 19 2 7l6 5 4-8 4 8 6-5-1 12z",
};

/** @param {string} name */
export const icon = (name) => iconOf(icons[name], name);

/** @param {Message} message */
function kindOf({ type, granted, entries }) {
  if (type === "AppendEntries") return entries > 0 ? "entries" : "heartbeat";
  if (type === "AppendResponse") return granted ? "stored" : "rejected";
  if (type.endsWith("VoteResponse")) return granted ? "yes" : "no";
  return type.includes("Vote") ? "ask" : "other";
}

/** The word on a message's token. A button's name begins with what the button shows, for users of voice control.
 * @param {Message} message */
export const wordOf = (message) => say(`token.${kindOf(message)}`);

/** @param {Message} message */
export function tokenOf(message) {
  const kind = kindOf(message);
  const marks = { ask: "?", yes: "✓", no: "✕", entries: "+", heartbeat: "♥\ufe0e", stored: "✓", rejected: "✕", other: "…" };
  return html("span", { class: `token ${kind}`, "aria-hidden": true },
    html("b", {}, marks[kind]), html("i", {}, wordOf(message)));
}

/** @param {Message} message */
export function sentenceOf(message) {
  const { index, entries, type } = message;
  if (kindOf(message) === "other") return type;
  if (entries > 1) return say("message.several", index + 1, index + entries);
  const sentence = say(`message.${kindOf(message)}`, index + entries);
  return type.startsWith("PreVote") ? say("message.pre-vote", sentence) : sentence;
}

/** @type {(messages: Message[], message: Message) => Message[]} */
export const onLinkOf = (messages, { from, to }) => messages.filter((other) => other.from === from && other.to === to);

/** Returns the arguments with which the commands `deliver` and `lose` select this message, such as "1 2 nth=2".
 * @type {(messages: Message[], message: Message) => string} */
export function operandsOf(messages, message) {
  const queue = onLinkOf(messages, message);
  return `${message.from} ${message.to}${queue.length > 1 ? ` nth=${queue.indexOf(message) + 1}` : ""}`;
}
