// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The board. On the host's port it has the controls too; on the guests' port it asks for the code.
import { byId, drawCluster, html, post, prefersStillness, redraw } from "./cluster.js";

// In a container the controls need a key. It leaves the address bar, which the projector shows.
const key = new URLSearchParams(location.search).get("key") ?? history.state;
if (key) history.replaceState(key, "", "/");
const headers = key ? { "X-Host-Key": key } : {};

let code = location.hash.slice(1) || undefined;
let view;
let viewedAt = 0;
let alarmUntil = 0;

function cellOf(verdict) {
  if (verdict === "PASS") return html("td", { class: "pass", title: "passes" }, "✓");
  if (verdict === "BUILD" || verdict === "REFUSED") return html("td", { class: "build", title: verdict }, "!");
  const isOpen = ["", "NOT_IMPLEMENTED", "SKIPPED", "GRADER_ERROR"].includes(verdict);
  return isOpen ? html("td", { title: "still to do" }, "·") : html("td", { class: "fail", title: verdict }, "✕");
}

function tableOf(pairs) {
  const steps = view.steps.map((step) => html("th", { scope: "col" }, step));
  const rows = pairs.map(({ name, verdicts, isUp }) =>
    html("tr", {}, html("th", { scope: "row", class: isUp ? "hand" : "" }, isUp ? "↑ " : "", html("bdi", {}, name)),
      ...verdicts.map(cellOf)));
  return html("table", {}, html("thead", {}, html("tr", {}, html("th", {}, "Pair"), ...steps)), html("tbody", {}, ...rows));
}

// As many columns as it takes to get everybody onto one screen.
function drawPairs() {
  const pairs = view.pairs.map(({ name, verdicts, hand_s }) => ({ name, verdicts, isUp: hand_s !== null }));
  const columns = pairs.length > 40 ? 4 : pairs.length > 16 ? 2 : 1;
  const rows = Math.ceil(pairs.length / columns);
  byId("pairs").className = pairs.length > 40 ? "crowd" : pairs.length > 30 ? "many" : "";
  redraw(byId("pairs"), [pairs, view.steps], () =>
    Array.from({ length: columns }, (_, i) => tableOf(pairs.slice(i * rows, (i + 1) * rows))));
}

// The timetable of docs/workshop.md.
function drawClock() {
  const minutes = Math.floor((view.clock_s ?? 0) / 60);
  const phase = minutes < 10 ? "The story" : minutes < 20 ? "The rules" : minutes < 80 ? `${80 - minutes} min to the finale` : "The finale";
  const time = `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`;
  byId("clock").textContent = view.clock_s === null ? "90 minutes" : `${time} of 1:30`;
  byId("phase").textContent = view.clock_s === null ? "Welcome" : phase;
  byId("progress").value = minutes;
}

function drawHelp() {
  const hands = view.pairs.filter((pair) => pair.hand_s !== null).sort((a, b) => b.hand_s - a.hand_s);
  const shown = hands.slice(0, 6).map(({ id, name }) => ({ id, name }));
  byId("hands-card").hidden = hands.length === 0;
  redraw(byId("hands"), [shown, hands.length], () => [
    ...shown.map(({ id, name }) =>
      html("li", {}, html("bdi", {}, name), view.host ? html("button", { "data-post": "/lower", "data-id": id }, "Done") : "")),
    hands.length > shown.length ? html("li", { class: "faint" }, `and ${hands.length - shown.length} more`) : "",
  ]);
  const { stuck } = view;
  byId("stuck").hidden = !stuck;
  if (!stuck) return;
  byId("stuck-count").textContent = `${stuck.pairs} ${stuck.pairs === 1 ? "pair is" : "pairs are"} stuck on ${stuck.rule}`;
  byId("stuck-rule").textContent = stuck.sentence;
  byId("hint").textContent = stuck.hint.replace(/([^\n])\n(?!\n)/g, "$1 ");
}

function drawFinale() {
  const { clusters } = view.finale;
  redraw(byId("clusters"), clusters.map((cluster) => cluster.nodes.length), () => clusters.map(() => html("div", { class: "card" })));
  clusters.forEach((cluster, i) => drawCluster(byId("clusters").children[i], cluster, performance.now() - viewedAt));
}

function drawControls() {
  const { addresses } = view.host;
  byId("join").textContent = `./grade join ${addresses[0]} ${view.host.code} --name NICK`;
  byId("join-node").hidden = !view.finale.clusters.length && !view.finale.waiting && !(view.lab === "03" && view.clock_s >= 75 * 60);
  byId("addresses").textContent = addresses.join(", ");
  byId("port").textContent = addresses[0].split(":")[1] ?? "7400";
  byId("finale-controls").hidden = view.lab !== "03";
  byId("ready").textContent = `Nodes that wait for a deal: ${view.finale.waiting}`;
  const pairs = view.pairs.map(({ id, name }) => ({ id, name }));
  redraw(byId("pair"), pairs, () => pairs.map(({ id, name }) => html("option", { value: id }, name)));
}

function draw() {
  byId("title").textContent = `Lab ${view.lab}: ${view.title}`;
  byId("board").hidden = false;
  byId("finale").hidden = view.finale.clusters.length === 0;
  byId("controls").hidden = !view.host;
  drawPairs();
  drawClock();
  drawHelp();
  drawFinale();
  if (view.host) drawControls();
}

function alarm(sentence, forMs = 0) {
  byId("alarm").textContent = sentence;
  byId("alarm").hidden = false;
  alarmUntil = performance.now() + forMs;
}

async function refresh() {
  if (!byId("ask").hidden) return;
  try {
    view = await post("/board", { code }, headers);
    viewedAt = performance.now();
    if (viewedAt > alarmUntil) byId("alarm").hidden = true;
    draw();
  } catch (error) {
    if (error.status === 400 || error.status === 403) byId("ask").hidden = false;
    if (error.status !== 400) alarm(error.status ? error.message : "The room does not answer. This page keeps trying.");
  }
}

const control = (path, id) => post(path, { id: Number(id ?? 0) }, headers).catch((error) => alarm(error.message, 8000));
document.addEventListener("click", ({ target }) => target.dataset.post && control(target.dataset.post, target.dataset.id));
byId("remove").addEventListener("click", () => byId("pair").value && control("/remove", byId("pair").value));
byId("ask").addEventListener("submit", (event) => {
  event.preventDefault();
  code = byId("code").value.trim();
  byId("ask").hidden = true;
});

if (!prefersStillness) setInterval(() => view && drawFinale(), 40);
for (;;) {
  await refresh();
  await new Promise((resolve) => setTimeout(resolve, !view?.host ? 700 : view.finale.clusters.length ? 120 : 300));
}
