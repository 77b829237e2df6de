// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The board. On the host's port it has the controls too; on the guests' port it asks for the code.
import { ClusterPicture } from "./cluster.js";
import { byId, html, post, prefersStillness, redraw } from "./dom.js";
import { adviceFor } from "./story.js";
import { phaseAt } from "./timetables.js";
import { say } from "./words.js";

// In a container the controls need a key. It leaves the address bar, which the projector shows.
const key = new URLSearchParams(location.search).get("key") ?? history.state;
if (key) history.replaceState(key, "", "/");
if (key) localStorage.setItem("host-key", key);  // the slides need it for the join line
const headers = key ? { "X-Host-Key": key } : {};

let code = location.hash.slice(1) || undefined;
let view;
let viewedAt = 0;
let alarmUntil = 0;
let chosen = 0;  // the cluster on the screen
const picture = new ClusterPicture(byId("finale"));

function cellOf(verdict) {
  if (verdict === "PASS") return html("td", { class: "pass", title: say("board.passes") }, "✓");
  if (verdict === "BUILD" || verdict === "REFUSED") return html("td", { class: "build", title: verdict }, "!");
  const isOpen = ["", "NOT_IMPLEMENTED", "SKIPPED", "GRADER_ERROR"].includes(verdict);
  return isOpen ? html("td", { title: say("board.open") }, "·") : html("td", { class: "fail", title: verdict }, "✕");
}

function tableOf(pairs) {
  const steps = view.steps.map((step, i) => html("th", { scope: "col", title: step }, html("span", {}, view.heads[i])));
  const rows = pairs.map(({ name, verdicts, isUp }) => {
    const isDone = verdicts.slice(0, view.path_size).every((each) => each === "PASS");
    const tone = isUp ? "warn" : isDone ? "good" : "";
    const mark = (isUp ? "↑ " : "") + (isDone ? "★ " : "");
    const cells = verdicts.map(cellOf);
    for (const cell of cells.slice(view.path_size)) cell.classList.add("bonus");
    return html("tr", {}, html("th", { scope: "row", class: tone }, mark, html("bdi", {}, name)), ...cells);
  });
  const head = html("tr", {}, html("th", {}, say("board.pair")), ...steps);
  return html("div", {}, html("table", {}, html("thead", {}, head), html("tbody", {}, ...rows)));
}

// As many columns as it takes to get everybody onto one screen.
function drawPairs() {
  const pairs = view.pairs.map(({ name, verdicts, hand_s }) => ({ name, verdicts, isUp: hand_s !== null }));
  const columns = pairs.length > 40 ? 4 : pairs.length > 16 ? 2 : 1;
  const rows = Math.ceil(pairs.length / columns);
  byId("pairs").className = pairs.length > 40 ? "crowd" : pairs.length > 24 ? "many" : "";
  byId("pairs").classList.toggle("narrow", columns > 1 || view.steps.length > 15 || innerWidth < 1500);
  redraw(byId("pairs"), [pairs, view.steps], () =>
    Array.from({ length: columns }, (_, i) => tableOf(pairs.slice(i * rows, (i + 1) * rows))));
}

function drawClock() {
  const minutes = Math.floor((view.clock_s ?? 0) / 60);
  const time = `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`;
  byId("clock").textContent = view.clock_s === null ? say("board.length") : say("board.time", time);
  byId("phase").textContent = view.clock_s === null ? say("board.welcome") : phaseAt(view.lab, minutes);
  byId("progress").value = minutes;
}

function drawHelp() {
  const hands = view.pairs.filter((pair) => pair.hand_s !== null).sort((a, b) => b.hand_s - a.hand_s);
  const shown = hands.slice(0, 6).map(({ id, name }) => ({ id, name }));
  byId("hands-card").hidden = hands.length === 0;
  redraw(byId("hands"), [shown, hands.length], () => [
    ...shown.map(({ id, name }) =>
      html("li", {}, html("bdi", {}, name), view.host ? html("button", { "data-post": "/lower", "data-id": id }, say("board.lower")) : "")),
    hands.length > shown.length ? html("li", { class: "faint" }, say("board.more", hands.length - shown.length)) : "",
  ]);
  const { stuck } = view;
  byId("stuck").hidden = !stuck;
  if (!stuck) return;
  byId("stuck-count").textContent = say(stuck.pairs === 1 ? "board.one-stuck" : "board.stuck", stuck.pairs, stuck.rule);
  byId("hint-title").textContent = say("board.hint", stuck.test);
  byId("stuck-rule").textContent = stuck.sentence;
  byId("hint").textContent = stuck.hint.replace(/([^\n])\n(?!\n)/g, "$1 ");
}

function drawFinale() {
  const { clusters } = view.finale;
  if (chosen >= clusters.length) chosen = 0;
  if (clusters.length === 0) return;
  picture.draw(clusters[chosen], performance.now() - viewedAt);
  const hands = view.pairs.filter((pair) => pair.hand_s !== null).map((pair) => pair.name).join(", ");
  const tab = (_, i) => html("button", { "data-cluster": i }, say("board.cluster", i + 1));
  redraw(byId("clusters"), [clusters.length, hands], () => [
    ...(clusters.length > 1 ? clusters.map(tab) : []),
    hands && html("strong", { class: "warn" }, say("board.hands", hands)),
  ]);
  byId("clusters").querySelectorAll("button").forEach((button, i) => button.setAttribute("aria-current", i === chosen));
}

function drawAdvice() {
  const advice = adviceFor(view.finale.clusters);
  byId("advice").hidden = !advice;
  redraw(byId("advice"), advice, () => [advice]);
}

function drawVolunteers() {
  const names = view.pairs.filter((pair) => pair.hand_s !== null).map((pair) => pair.name).join(", ");
  byId("volunteers").textContent = names ? say("board.hands", names) : say("board.volunteer");
}

function drawClosing() {
  redraw(byId("next-at-home"), view.lab, () => [`./grade next ${view.lab}`]);
  redraw(byId("course"), view.course, () => [view.course || "ADDRESS"]);
  byId("no-course").hidden = Boolean(view.course);
  const names = view.pairs.map((pair) => pair.name);
  redraw(byId("thanks"), names, () => names.map((name) => html("li", { class: "badge faint" }, name)));
}

function drawControls() {
  const { addresses } = view.host;
  byId("join").textContent = `./grade join ${addresses[0]} ${view.host.code} --name NICK`;
  byId("join-node").hidden = !view.finale.clusters.length && !view.finale.waiting && !(view.lab === "03" && view.clock_s >= 75 * 60);
  byId("addresses").textContent = addresses.join(", ");
  const [machine, port = "7400"] = addresses[0].split(":");
  byId("port").textContent = port;
  byId("phones").hidden = !view.has_talk;
  byId("phone-address").textContent = `${machine}:${port}`;
  byId("phone-qr").hidden = !view.has_qr_codes;
  if (view.has_qr_codes && !byId("phone-qr").src) byId("phone-qr").src = "/qr-home.svg";
  byId("phone-offer").textContent = say(view.lab === "03" && view.has_game ? "board.card-and-game" : "board.card");
  byId("scheduler").hidden = view.lab !== "02" || !view.has_scheduler || view.finale.has_ended;
  byId("scheduler-address").textContent = `${machine}:${port}/scheduler`;
  document.body.className = "hosting";
  byId("ready").textContent = say("board.waiting", view.finale.waiting);
  const pairs = view.pairs.map(({ id, name }) => ({ id, name }));
  redraw(byId("pair"), pairs, () => pairs.map(({ id, name }) => html("option", { value: id }, name)));
}

function draw() {
  byId("title").textContent = say("board.title", view.lab, view.title);
  const screen = view.finale.has_ended ? "closing" : view.finale.clusters.length ? "finale" : view.finale.is_shown ? "show" : "board";
  for (const id of ["board", "finale", "show", "closing"]) byId(id).hidden = id !== screen;
  for (const part of document.querySelectorAll("[data-on], [data-lab]")) {
    const { on = screen, lab = view.lab } = part.dataset;
    part.hidden = !on.includes(screen) || !(lab === "talk" ? view.has_talk : lab.includes(view.lab));
  }
  byId("controls").hidden = !view.host;
  drawPairs();
  drawClock();
  drawHelp();
  drawFinale();
  drawAdvice();
  drawVolunteers();
  drawClosing();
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
    if (error.status !== 400) alarm(error.status ? error.message : say("board.silent"));
  }
}

const control = (path, id, cluster = chosen) =>
  post(path, { id: Number(id ?? 0), cluster }, headers).catch((error) => alarm(error.message, 8000));
const controlAll = (path, applies) => view.finale.clusters.forEach(({ nodes }, cluster) =>
  nodes.filter(applies).forEach(({ id }) => control(path, id, cluster)));

document.addEventListener("click", ({ target: { dataset } }) => {
  if (dataset.post) control(dataset.post, dataset.id);
  if (dataset.cluster) chosen = Number(dataset.cluster);
});
// The drawing changes between the two halves of a click.
byId("finale").addEventListener("pointerdown", ({ target, button }) => {
  const node = view.finale.clusters[chosen].nodes[target.closest("[data-node]")?.dataset.node - 1];
  if (node && view.host && button === 0) control(node.role === "down" ? "/restart" : "/stop", node.id);
});
byId("stop").addEventListener("click", () => controlAll("/stop", (node) => node.role === "leader"));
byId("restart").addEventListener("click", () => controlAll("/restart", (node) => node.is_stopped));
byId("start").addEventListener("click", () => (view.clock_s === null || confirm(say("board.reset"))) && control("/clock"));
byId("remove").addEventListener("click", () => {
  const [pair] = byId("pair").selectedOptions;
  if (pair && confirm(say("board.remove", pair.text))) control("/remove", pair.value);
});
byId("ask").addEventListener("submit", (event) => {
  event.preventDefault();
  code = byId("code").value.trim();
  location.hash = code;  // survives a reload
  byId("ask").hidden = true;
});

if (!prefersStillness) setInterval(() => view && drawFinale(), 40);
for (;;) {
  await refresh();
  await new Promise((resolve) => setTimeout(resolve, !view?.host ? 700 : view.finale.clusters.length ? 120 : 300));
}
