// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Pages through the slides of a talk, and draws their pictures. On a slide with a question, "next" first reveals the
// answer. grader/tests/workshop/test_slides.py records runs.json. The pages load this module as a classic script
// (../classic_script.hpp), so that they also work from file://.
import { ClusterPicture } from "./cluster.js";
import { byId, html, post, releaseFocusAfterClicks } from "./dom.js";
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
const bugs = [...document.querySelectorAll(".bug")];
const place = { slide: 1, bug: 1, hasNotes: false };

const currentAnswer = () => slides[place.slide - 1].querySelector("details");
const listsAllSlides = () => !byId("next").offsetParent;

/** @type {(number: number, count: number) => number} */
const within = (number, count) => Math.max(1, Math.min(number || 1, count));

/** Shows `place`, and writes it into the URL's fragment, as in #2&bug=3&notes&answer. A reload and the link to the other
 * language then lead to the same picture. */
function showPlace() {
  slides.forEach((slide, i) => slide.classList.toggle("current", i + 1 === place.slide));
  bugs.forEach((bug, i) => {
    bug.classList.toggle("chosen", i + 1 === place.bug);
    byId("bugs").children[i].setAttribute("aria-current", String(i + 1 === place.bug));
  });
  document.body.classList.toggle("with-notes", place.hasNotes);
  byId("place").textContent = `${place.slide} / ${slides.length}`;
  const fields = [place.slide, place.bug > 1 && `bug=${place.bug}`, place.hasNotes && "notes", currentAnswer()?.open && "answer"];
  const fragment = `#${fields.filter(Boolean).join("&")}`;
  if (fragment !== location.hash) history.replaceState(null, "", fragment);
  for (const link of document.querySelectorAll(".languages a"))
    if (link instanceof HTMLAnchorElement) link.hash = fragment;
}

/** @param {Partial<typeof place>} change */
function go(change) {
  Object.assign(place, change);
  place.slide = within(place.slide, slides.length);
  showPlace();
}

function openAddress() {
  const fields = new URLSearchParams(location.hash.slice(1));
  place.slide = within(parseInt(location.hash.slice(1)), slides.length);
  if (fields.has("answer")) currentAnswer()?.setAttribute("open", "");
  go({ bug: within(Number(fields.get("bug")), bugs.length), hasNotes: fields.has("notes") });
  if (listsAllSlides() && place.slide > 1) slides[place.slide - 1].scrollIntoView();
}

releaseFocusAfterClicks();
byId("back").addEventListener("click", () => go({ slide: place.slide - 1 }));
byId("next").addEventListener("click", () => {
  const answer = currentAnswer();
  if (!answer || answer.open) return go({ slide: place.slide + 1 });
  answer.open = true;
  showPlace();
});
byId("notes").addEventListener("click", () => go({ hasNotes: !place.hasNotes }));
document.addEventListener("toggle", showPlace, true);
addEventListener("hashchange", openAddress);
addEventListener("beforeprint", () => {
  const closed = document.querySelectorAll(".answer:not([open])");
  closed.forEach((answer) => answer.setAttribute("open", ""));
  addEventListener("afterprint", () => closed.forEach((answer) => answer.removeAttribute("open")), { once: true });
});
addEventListener("keydown", (event) => {
  const { key, target, shiftKey, altKey, ctrlKey, metaKey } = event;
  // Space changes the slide only if the browser does not need the key: to press a focused control, or to scroll a page
  // that lists all slides.
  const isSpaceFree = !listsAllSlides() && !(target instanceof Element && target.closest("button, summary"));
  const space = isSpaceFree ? (shiftKey ? "back" : "next") : "";
  const button = { ArrowLeft: "back", PageUp: "back", ArrowRight: "next", PageDown: "next", n: "notes", " ": space }[key];
  if (!button || altKey || ctrlKey || metaKey) return;
  if (key === " ") event.preventDefault();
  byId(button).click();
});

/** Shows the join command. Only the host's port reveals the join code, so on the guests' port the line keeps the
 * placeholder CODE. */
async function showJoinLine() {
  try {
    const headers = { "X-Host-Key": localStorage.getItem("host-key") ?? "" };
    const { host } = /** @type {{host: {addresses: string[], code: string}}} */ (
      await post("/board", {}, { headers, signal: AbortSignal.timeout(8000) }));
    byId("join").textContent = `./grade join ${host.addresses[0]} ${host.code} --name NICK`;
  } catch (error) {
    if (Object(error).status === 400) return;
  }
  setTimeout(showJoinLine, 5000);  // a restarted room may have another address or code
}
if (byId("join")) showJoinLine();

/** @type {(element: Element) => Run} */
const runOf = (element) => runs[/** @type {keyof typeof runs} */ (element.getAttribute("data-run"))];

for (const [i, bug] of bugs.entries()) {
  bug.lastElementChild?.before(drawRun(runOf(bug)));
  const button = html("button", {}, bug.firstElementChild?.textContent ?? "");
  button.addEventListener("click", () => go({ bug: i + 1 }));
  byId("bugs").append(button);
}

for (const holder of document.querySelectorAll("[data-run]:not(.bug)"))
  holder.replaceWith(drawRun(runOf(holder)));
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
openAddress();
