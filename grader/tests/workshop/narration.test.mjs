// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the narration of the game Break Raft with the states of real Raft nodes. The argument is the path of the
// program labs/03-raft/apps/step.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { attacks, lesson } from "../../workshop/game/levels.js";
import { clueOf, storyOf } from "../../workshop/game/narration.js";
import { firstMissing, viewFrom } from "../../workshop/game/view.js";

const sentences = JSON.parse(readFileSync(new URL("../../workshop/game/en.json", import.meta.url)));
// The program reads and writes on descriptor 0, but Node.js makes only pipes above descriptor 2 bidirectional. So sh
// redirects descriptor 3 to 0.
const program = spawn("sh", ["-c", 'exec "$0" --pipe <&3', process.argv[2]], { stdio: ["ignore", 1, 2, "pipe"] });
const answers = createInterface({ input: program.stdio[3] })[Symbol.asyncIterator]();

function say([id, ...values]) {
  assert(sentences[id], id);
  const text = sentences[id].replace(/\{(\d)\}/g, (_, at) => values[at]);
  assert.doesNotMatch(text, /undefined|NaN|n0/, id);
  return text;
}

async function play(level, script) {
  program.stdio[3].write(`${level} ${script}\n`);
  const view = viewFrom(JSON.parse((await answers.next()).value).records);
  const goal = attacks.get(level)?.goal ?? "any";
  const [story, clue] = [storyOf(view, level, goal), clueOf(view, goal)];
  return { view, story, text: [...clue ? [clue] : [], ...story].map(say).join(" ") };
}

async function tellsKnownSetbacks() {
  const twoTerms = "campaign 1;stabilize;away 1;campaign 2;stabilize";
  for (const [level, script, wanted] of [
    ["3", `${twoTerms};back;restart 1;campaign 1;stabilize`, /term 2 is already taken by n2/],
    ["3", `${twoTerms};back;beat 1;stabilize;campaign 1;stabilize`, /refuses n1, whose log is shorter/],
    ["4", `${twoTerms};read 1 1`, /entry 2 is empty, and an empty entry is no write/],
    ["4", `${twoTerms};propose 2 a;read 1 1`, /the write in entry 3 is not committed yet/],
    ["5", "campaign 1;stabilize;restart 2", /n2 would have entry 1.*Entry 1 is gone/],
    ["1", "away 1;campaign 1;stabilize", /n1 is cut off.*stuck with 1 of the 2 votes/],
    ["1", "campaign 1;stabilize;campaign 2;stabilize", /n2 wins term 2. No other node has won this term/],
    ["0", lesson.slice(0, 5).join(";"), /n2 refuses n3: it voted for n1 in term 1/],
    ["0", lesson.slice(0, 14).join(";"), /n1 does not answer yet/],
    ["0", lesson.slice(0, 16).join(";"), /n1 steps down.*refuses the read/],
    ["0", lesson.slice(0, 18).join(";"), /refuses n1, whose log ends in an older term \(1, not 2\)/],
    ["0", lesson.join(";"), /n2 overwrites n1's conflicting entry 3/],
  ]) assert.match((await play(level, script)).text, wanted);
  for (const step of lesson.keys()) for (const part of ["", ".title", ".do"]) say([`lesson.${step + 1}${part}`]);
}

let seed = 1;
const pick = (choices) => choices[(seed = (seed * 48271) % 2147483647) % choices.length];

/** One of the moves that the page offers. */
function randomMove({ now: { nodes, messages } }, number) {
  const { id, role, away } = pick(nodes);
  const moves = [`restart ${id}`, away ? "back" : `away ${id}`,
    ...role === "leader" ? [`propose ${id} a`, `read ${id} ${number}`, `beat ${id}`] : [`campaign ${id}`, `campaign ${id}`]];
  if (messages.length === 0) return pick(moves);
  const message = pick(messages);
  const link = messages.filter(({ from, to }) => from === message.from && to === message.to);
  const operands = `${message.from} ${message.to} nth=${link.indexOf(message) + 1}`;
  return pick([...moves, "stabilize", "stabilize", "stabilize", `lose ${operands}`, `deliver ${operands} twice`,
    ...Array(5).fill(`deliver ${operands}`)]);
}

function checkReasons({ view: { frames, now, arrivals, harm }, story, text }, script) {
  const explains = (pattern, at, node) => story.some((told) => pattern.test(told[0]) && (!at || told[at] === node));
  const claim = (isTrue, what) => assert(isTrue, `${what}: ${script}: ${text}`);
  if (harm) return;
  claim(!explains(/^story\.(nothing|refuses|rejects|unread)$/), "a sentence gives no reason");
  for (const [at, was] of frames[0].nodes.entries()) {
    const node = now.nodes[at];
    if (was.role !== "follower" && node.role === "follower")
      claim(explains(/deposed|overtaken|taken|outvoted|restart-follower/, 1, was.id), "a lost role");
    if (firstMissing(was, node)) claim(explains(/overwritten|replaced|entry-gone/), "a lost entry");
  }
  for (const { message, sent } of arrivals)
    if (sent.some(({ type, granted }) => type.endsWith("Response") && !granted))
      claim(explains(/leads|voted|log-|gap|conflict|old-request/, 2, message.from), "a refusal");
  if (frames.some(({ fates }) => fates.some(({ t }) => t === "loss"))) claim(explains(/lost|cut-off/), "a lost message");
  if (frames.some(({ reads }) => reads.length > 0)) claim(explains(/^why\.(unread|write-|empty-entry|fresh)/), "a read");
}

async function explainsRandomRuns(count) {
  for (let run = 0; run < count; ++run) {
    const level = String(run % 9);
    let script = attacks.get(level)?.opening ?? "nodes 3";
    let played = await play(level, script);
    for (let move = 1; move <= 25 && !played.view.harm; ++move) {
      script += `;${randomMove(played.view, move)}`;
      played = await play(level, script);
      checkReasons(played, `${level} ${script}`);
    }
  }
}

try {
  await tellsKnownSetbacks();
  await explainsRandomRuns(Number(process.argv[3] ?? 27));
} finally {
  program.kill();
}
