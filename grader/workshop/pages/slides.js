// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Pages through the slides of a talk, and draws their pictures. On a slide with a question, "next" first reveals the
// answer. grader/tests/workshop/test_slides.py records runs.json. The pages load this module as a classic script
// (../classic_script.hpp), so that they also work from file://.
import { ClusterPicture } from "./cluster.js";
import { byId, html, post } from "./dom.js";
import runs from "./runs.json" with { type: "json" };
import { say } from "./words.js";

/** @import {Message, View} from "./story.js" */
/** @typedef {{thread: number, line: number, event: string, is_marked: boolean}} Step */
/** @typedef {{code: string[], steps: Step[], verdict: string}} Run */

/** @type {(type: string, from: number, ...targets: number[]) => Message[]} */
const send = (type, from, ...targets) => targets.map((to) => ({ type, from, to, granted: true, left_ms: 40 }));

/** Builds a picture of a cluster. `states` lists each node's role and term, such as "leader 1, follower 1".
 * @type {(states: string, messages: Message[], cuts?: number[][]) => View} */
function scene(states, messages, cuts = []) {
  const nodes = states.split(", ").map((state, i) => {
    const [role, term] = state.split(" ");
    return { id: i + 1, role, term: Number(term), votes: 3, elapsed: 1 + i, timeout: 10 };
  });
  return { nodes, messages, cuts, delay_ms: 100 };
}

/** @type {Record<string, View>} */
const scenes = {
  leading: scene("leader 1, follower 1, follower 1, follower 1, follower 1", send("AppendEntries", 1, 2, 3, 4, 5)),
  standing: scene("down 1, candidate 2, follower 1, follower 1, follower 1", send("RequestVote", 2, 1, 3, 4, 5)),
  voting: scene("down 1, candidate 2, follower 2, follower 2, follower 2",
    [3, 4, 5].flatMap((voter) => send("VoteResponse", voter, 2))),
  elected: scene("down 1, leader 2, follower 2, follower 2, follower 2", send("AppendEntries", 2, 1, 3, 4, 5)),
  cut: scene("leader 1, leader 2, follower 2, follower 2, follower 1",
    [...send("AppendEntries", 1, 2, 3, 5), ...send("AppendEntries", 2, 3, 4)],
    [2, 3, 4].flatMap((id) => [[1, id], [id, 5]])),
};

/** Draws a recorded run: the program's code, and beside it a column of steps for each thread.
 * @param {Run} run */
function drawRun({ code, steps, verdict }) {
  const threads = [...new Set(steps.map((step) => step.thread))].sort();
  const rows = steps.map((step) => {
    const box = html("div", { class: step.is_marked ? "card bad" : "card" },
      step.is_marked ? "✕ " : "", html("code", {}, code[step.line].trim()), html("small", {}, step.event));
    return html("tr", {}, ...threads.map((thread) => html("td", {}, thread === step.thread ? box : "")));
  });
  const head = html("tr", {}, ...threads.map((thread) => html("th", { scope: "col" }, say("slides.thread", thread))));
  return html("div", { class: "recorded" }, html("pre", { class: "card listing" }, code.join("\n")),
    html("table", { class: "later" }, head, ...rows), html("p", { class: "banner bad later" }, verdict));
}

/** Sets the keywords and the literals of a listing apart. @param {Element} listing */
function highlight(listing) {
  const words = /(\b(?:auto|bool|const|for|if|int|return|co_await|co_return|new|delete|struct|let|fn)\b)|("[^"]*"|\b\d+\w*)|(\/\/.*)/;
  const kinds = ["", "keyword", "literal", "faint"];
  const parts = (listing.textContent ?? "").split(words).map((part, i) =>
    (part && kinds[i % kinds.length] ? html("span", { class: kinds[i % kinds.length] }, part) : part ?? ""));
  listing.replaceChildren(...parts);
}

/** Turns names in backticks into code elements. The HTML uses backticks so that each sentence is one text node, which
 * can be translated as a whole.
 * @param {Element} prose */
function setNamesAsCode(prose) {
  const parts = (prose.textContent ?? "").split("`");
  if (parts.length > 1) prose.replaceChildren(...parts.map((part, i) => (i % 2 ? html("code", {}, part) : part)));
}

const slides = [...document.querySelectorAll("section")];

/** Moves `by` slides forwards or back. The current slide's number is kept in the URL's fragment.
 * @param {number} by */
function turn(by) {
  const number = Math.min(Math.max((parseInt(location.hash.slice(1)) || 1) + by, 1), slides.length);
  history.replaceState(null, "", `#${number}`);
  slides.forEach((slide, i) => slide.classList.toggle("current", i + 1 === number));
  byId("place").textContent = `${number} / ${slides.length}`;
}

byId("back").addEventListener("click", () => turn(-1));
byId("next").addEventListener("click", () => {
  const answer = document.querySelector(".current .answer:not([open])");
  if (answer) answer.setAttribute("open", "");
  else turn(1);
});
byId("notes").addEventListener("click", () => document.body.classList.toggle("with-notes"));
addEventListener("hashchange", () => turn(0));
addEventListener("keydown", (event) => {
  const { key, target, shiftKey, altKey, ctrlKey, metaKey } = event;
  // Space changes the slide only if the browser does not need the key: to press a focused control, or to scroll a page
  // that lists all slides.
  const isSpaceFree = byId("next").offsetParent && !(target instanceof Element && target.closest("button, summary"));
  const space = isSpaceFree ? (shiftKey ? "back" : "next") : "";
  const button = { ArrowLeft: "back", PageUp: "back", ArrowRight: "next", PageDown: "next", n: "notes", " ": space }[key];
  if (!button || altKey || ctrlKey || metaKey) return;
  if (key === " ") event.preventDefault();
  byId(button).click();
});
turn(0);

/** Shows the join command. Only the host's port reveals the join code, so on the guests' port the line keeps the
 * placeholder CODE. */
async function showJoinLine() {
  try {
    const { host } = /** @type {{host: {addresses: string[], code: string}}} */ (
      await post("/board", {}, { "X-Host-Key": localStorage.getItem("host-key") ?? "" }));
    byId("join").textContent = `./grade join ${host.addresses[0]} ${host.code} --name NICK`;
  } catch (error) {
    if (Object(error).status === 400) return;
  }
  setTimeout(showJoinLine, 5000);  // a restarted room may have another address or code
}
if (byId("join")) showJoinLine();

/** @type {(element: Element) => Run} */
const runOf = (element) => runs[/** @type {keyof runs} */ (element.getAttribute("data-run"))];
const bugs = [...document.querySelectorAll(".bug")];

/** @param {Element} chosen */
function showBug(chosen) {
  bugs.forEach((bug, i) => {
    bug.classList.toggle("chosen", bug === chosen);
    byId("bugs").children[i].setAttribute("aria-current", String(bug === chosen));
  });
}

for (const bug of bugs) {
  bug.lastElementChild?.before(drawRun(runOf(bug)));
  const button = html("button", {}, bug.firstElementChild?.textContent ?? "");
  button.addEventListener("click", () => showBug(bug));
  byId("bugs").append(button);
}
if (bugs.length > 0) showBug(bugs[0]);

for (const place of document.querySelectorAll("[data-run]:not(.bug)"))
  place.replaceWith(drawRun(runOf(place)));
document.querySelectorAll(".listing").forEach(highlight);
document.querySelectorAll("p, summary, .facts td").forEach(setNamesAsCode);

for (const slide of slides) {
  const name = slide.dataset.scene;
  if (!name) continue;
  const holder = html("div", { class: "scene" });
  slide.lastElementChild?.before(holder);
  const picture = new ClusterPicture(holder);
  picture.draw(scenes[name]);
  addEventListener("resize", () => picture.draw(scenes[name]));
}
