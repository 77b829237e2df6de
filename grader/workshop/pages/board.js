// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The board. On the host's port it has the controls too; on the guests' port it asks for the code.
import { ClusterPicture } from "./cluster.js";
import { byId, html, keep, kept, post, prefersStillness, redraw, releaseFocusAfterClicks } from "./dom.js";
import { drawPairs, projector } from "./pairs.js";
import { adviceFor } from "./story.js";
import { phaseAt } from "./timetables.js";
import { say } from "./words.js";

// In a container the controls need a key. It leaves the address bar, which the projector shows.
const key = new URLSearchParams(location.search).get("key") ?? kept("key");
if (key) history.replaceState({ ...history.state, key }, "", "/");
if (key) localStorage.setItem("host-key", key);  // the slides need it for the join line
const headers = key ? { "X-Host-Key": key } : {};
const ask = (path, body) => post(path, body, { headers, signal: AbortSignal.timeout(8000) });

let code = location.hash.slice(1) || undefined;
let view;
let viewedAt = 0;
let refusal = "";  // why the latest control has failed; shown until a control succeeds
let chosen = kept("cluster") ?? 0;  // the cluster on the screen
const picture = new ClusterPicture(byId("finale"));

function drawClock() {
  const minutes = Math.floor((view.clock_s ?? 0) / 60);
  const time = `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`;
  byId("clock").textContent = view.clock_s === null ? say("board.length") : say("board.time", time);
  byId("phase").textContent = view.clock_s === null ? say("board.welcome") : phaseAt(view.lab, minutes);
  byId("progress").value = minutes;
}

// Lists the hands that have been up longest, as many as leave room for the other cards.
function drawHands() {
  const hands = view.pairs.filter((pair) => pair.hand_s !== null).sort((a, b) => b.hand_s - a.hand_s);
  const listed = hands.slice(0, 6).map(({ id, name }) => ({ id, name }));
  byId("hands-card").hidden = hands.length === 0;
  redraw(byId("hands"), listed, () => listed.map(({ id, name }) =>
    html("li", {}, html("bdi", {}, name), view.host ? html("button", { "data-post": "/lower", "data-id": id }, say("board.lower")) : "")));
  for (let count = listed.length; count > 0; --count) {
    [...byId("hands").children].forEach((item, i) => (item.hidden = i >= count));
    byId("more-hands").textContent = hands.length > count ? say("board.more", hands.length - count) : "";
    if (!projector.matches || byId("help").scrollHeight <= byId("help").clientHeight) break;
  }
}

function drawStuck() {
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
  const selected = byId("pair").value;
  redraw(byId("pair"), pairs, () => [{ id: "", name: "…" }, ...pairs].map(({ id, name }) =>
    Object.assign(html("option", { value: id }, name), { selected: String(id) === selected })));
  byId("remove").disabled = !byId("pair").value;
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
  drawClock();
  drawStuck();
  drawFinale();
  drawAdvice();
  drawVolunteers();
  drawClosing();
  if (view.host) drawControls();
  drawPairs(view);  // these two get the space that is left
  drawHands();
}

function alarm(sentence) {
  redraw(byId("alarm"), sentence, () => [sentence]);
  byId("alarm").hidden = !sentence;
}

async function refresh() {
  if (!byId("ask").hidden) return;
  try {
    view = await ask("/board", { code });
    viewedAt = performance.now();
    alarm(refusal);
    draw();
  } catch (error) {
    if (error.status === 400 || error.status === 403) byId("ask").hidden = false;
    if (error.status !== 400) alarm(error.status ? error.message : say("board.silent"));
  }
}

const control = (path, id, cluster = chosen) =>
  ask(path, { id: Number(id ?? 0), cluster }).then(() => "", (error) => (error.status ? error.message : say("board.unheard")))
    .then((sentence) => alarm(refusal = sentence));
const controlAll = (path, applies) => view.finale.clusters.forEach(({ nodes }, cluster) =>
  nodes.filter(applies).forEach(({ id }) => control(path, id, cluster)));

releaseFocusAfterClicks();
byId("hint-box").open = kept("hint");
byId("hint-box").addEventListener("toggle", ({ target }) => keep({ hint: target.open }));
document.addEventListener("click", ({ target: { dataset } }) => {
  if (dataset.post) control(dataset.post, dataset.id);
  if (dataset.cluster) keep({ cluster: (chosen = Number(dataset.cluster)) });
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
  if (pair.value && confirm(say("board.remove", pair.text))) control("/remove", pair.value);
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
