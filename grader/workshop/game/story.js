// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws the narration of the last move, the clue on how a correct Raft would differ, and the nodes' logs.
import { attacks } from "./levels.js";
import { clueOf, storyOf } from "./narration.js";
import { html, language, say } from "./shell.js";
import { entryAt, lastIndexOf } from "./view.js";

/** @import {Frame, Harm, RaftNode, View} from "./view.js" */

/** @type {(view: View, level: string) => Element[]} */
export function drawStory(view, level) {
  const goal = attacks.get(level)?.goal ?? "any";
  const gap = language() === "zh" ? "" : " ";
  const story = html("p", {}, storyOf(view, level, goal).map((sentence) => say(...sentence)).join(gap));
  const clue = clueOf(view, goal);
  return clue ? [html("p", { class: "banner warn" }, html("b", {}, say("clue.title")), " ", say(...clue)), story] : [story];
}

/** @type {(node: RaftNode, index: number, harm?: Harm) => Element} */
function drawEntry(node, index, harm) {
  const entry = entryAt(node, index);
  const mark = harm?.index === index && harm.node === node.id ? "harmed" : "";
  if (index <= node.snapshot) return html("td", { class: "entry committed" }, say("log.snapshot"));
  if (!entry) return html("td", { class: mark }, mark && "✕");
  // If the script gave no value for an entry, the entry has the default value "INDEX:TERM". It is drawn as a dot.
  const isFiller = entry.value === `${index}:${entry.term}`;
  const isCommitted = index <= node.commit;
  const value = entry.value ? html("b", {}, isFiller ? "•" : entry.value) : html("i", {}, say("log.empty"));
  return html("td", { class: `entry ${isCommitted ? "committed" : ""} ${mark}` },
    `t${entry.term} `, value, isCommitted ? " ✓" : "");
}

/** @type {(frame: Frame, harm?: Harm) => Element[]} */
export function drawLogs({ nodes }, harm) {
  const length = Math.max(nodes.length > 3 ? 1 : 4, harm?.index ?? 0, ...nodes.map(lastIndexOf));
  const indexes = Array.from({ length }, (_, at) => at + 1);
  const head = html("tr", {}, ...[say("log.title"), ...indexes].map((text) => html("th", { scope: "col" }, `${text}`)));
  const rows = nodes.map((node) =>
    html("tr", {}, html("th", { scope: "row" }, `n${node.id}`), ...indexes.map((index) => drawEntry(node, index, harm))));
  return [html("table", {}, head, ...rows), html("p", { class: "faint" }, say("log.legend"))];
}
