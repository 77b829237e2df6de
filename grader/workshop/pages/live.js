// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The page drives the simulator's time: while it is paused or closed, nothing happens.
import { byId, drawCluster, html, isCut, post, prefersStillness, redraw } from "./cluster.js";

let isPlaying = !prefersStillness;
let view = {};
let values = 1;
let queue = Promise.resolve();

function setPlaying(value) {
  isPlaying = value;
  byId("play").textContent = isPlaying ? "Pause" : "Play";
}

function alarm(...lines) {
  byId("alarm").hidden = lines.length === 0;
  redraw(byId("alarm"), lines, () => lines.map((line, i) => html("p", {}, i ? line : html("strong", {}, line))));
}

function logOf(node) {
  const entries = (node.log ?? []).map((entry) =>
    html("span", { class: entry.index <= node.commit ? "entry committed" : "entry" }, `${entry.index}:${entry.term} ${entry.text}`));
  if (node.snapshot) entries.unshift(html("span", { class: "entry committed" }, `snapshot to ${node.snapshot}`));
  return entries;
}

function drawNodes() {
  const table = byId("nodes");
  redraw(table, view.nodes.length, () =>
    view.nodes.map((node) =>
      html("tr", {}, html("th", { scope: "row" }, `${node.id}`), html("td", {}, html("button")),
        html("td", {}, html("button", { "data-act": `propose ${node.id}` }, "Propose")), html("td"), html("td"))));
  view.nodes.forEach((node, i) => {
    const [, life, propose, role, log] = table.children[i].children;
    const verb = node.role === "down" ? "Restart" : "Kill";
    redraw(life.firstChild, verb, () => [verb]);
    life.firstChild.dataset.act = `${verb.toLowerCase()} ${node.id}`;
    propose.firstChild.disabled = view.task === "3a";
    role.textContent = node.role;
    redraw(log, [node.log, node.commit, node.snapshot], () => logOf(node));
  });
  byId("needs").textContent = view.task === "3a" ? "Logs come with task 3b." : "Only a leader takes it.";
}

function drawLinks() {
  const pairs = view.nodes.flatMap(({ id: a }) => view.nodes.filter(({ id }) => id > a).map(({ id: b }) => [a, b]));
  redraw(byId("links"), pairs, () => [
    ...pairs.map(([a, b]) => html("button", { "aria-label": `Cut the link between ${a} and ${b}` }, `${a}–${b}`)),
    html("button", { "data-act": "heal" }, "Heal all"),
  ]);
  pairs.forEach(([a, b], i) => {
    const button = byId("links").children[i];
    button.setAttribute("aria-pressed", isCut(view, a, b));
    button.dataset.act = `${isCut(view, a, b) ? "link" : "cut"} ${a} ${b}`;
  });
}

function draw() {
  const { broken } = view;
  if (!broken) alarm();
  else if (broken.rule) alarm(`Time has stopped: rule ${broken.rule} is broken.`, broken.says ?? "", broken.sentence);
  else alarm("Time has stopped.", broken.sentence);
  if (view.capsule) {
    byId("capsule").hidden = false;
    byId("capsule").replaceChildren("To replay this run: ", html("code", {}, `./grade replay ${view.capsule}`));
  }
  if (!view.nodes) return;
  byId("run").textContent = `rules up to ${view.task}, seed ${view.seed}, ${(view.now_ms / 1000).toFixed(2)} s, event ${view.event}`;
  drawCluster(byId("cluster"), view);
  drawNodes();
  drawLinks();
  redraw(byId("story"), view.story, () => [...view.story].reverse().map((line) => html("li", {}, line)));
  const flights = view.messages.map((message) => message.text);
  redraw(byId("flights"), flights, () => flights.map((line) => html("li", {}, line)));
}

function act(action) {
  queue = queue.then(async () => {
    try {
      view = await post("/act", { action });
      draw();
    } catch (error) {
      setPlaying(false);
      alarm(error.status ? error.message : "The program has ended. Start it again: ./grade play 03 live");
    }
  });
  return queue;
}

function choose(target) {
  let action = target.closest("[data-act]")?.dataset.act;
  if (!action) return;
  if (action === "step") setPlaying(false);
  if (action === "new") byId("capsule").hidden = true;
  if (action.startsWith("propose")) {
    action += ` ${byId("value").value.trim()}`;
    byId("value").value = `v${++values}`;
  }
  act(action);
}

// The drawing changes between the two halves of a click.
document.addEventListener("pointerdown", ({ target }) => target.closest("svg") && choose(target));
document.addEventListener("click", ({ target }) => target.closest("button") && choose(target));
byId("play").addEventListener("click", () => setPlaying(!isPlaying));

setPlaying(isPlaying);
await act("look");
for (let owedMs = 0, before = performance.now(); ; ) {
  await new Promise((resolve) => setTimeout(resolve, 25));
  const now = performance.now();
  if (isPlaying && !view.broken) owedMs += Math.min(now - before, 200) * Number(byId("speed").value);
  before = now;
  if (owedMs < 1) continue;
  await act(`advance ${Math.floor(owedMs)}`);
  owedMs %= 1;
}
