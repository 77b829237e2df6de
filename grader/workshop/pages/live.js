// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The page drives the simulator's time: while it is paused or closed, nothing happens.
import { ClusterPicture } from "./cluster.js";
import { byId, html, keep, kept, post, prefersStillness, redraw, releaseFocusAfterClicks } from "./dom.js";
import { isCut, roleOf } from "./story.js";
import { nameOf, say } from "./words.js";

const picture = new ClusterPicture(byId("cluster"));
let isPlaying = kept("isPlaying") ?? !prefersStillness;
let view = {};
let values = kept("values") ?? 1;
let refusal = "";  // why the latest action has failed; shown until the next click succeeds
let queue = Promise.resolve();

function setPlaying(value) {
  isPlaying = value;
  keep({ isPlaying });
  byId("play").textContent = say(isPlaying ? "live.pause" : "live.play");
}

function drawAlarm() {
  const { broken } = view;
  const story = broken ? [broken.rule ? say("live.broken", broken.rule) : say("live.stopped"),
    broken.node && say("live.in-node", nameOf(broken.node)), broken.says, broken.sentence] : [];
  const lines = [refusal, ...story].filter(Boolean);
  byId("alarm").hidden = lines.length === 0;
  redraw(byId("alarm"), lines, () => lines.map((line, i) => html("p", {}, i ? line : html("strong", {}, line))));
}

const showNewest = (log) => (log.scrollLeft = log.scrollWidth);

function logOf(node) {
  const entries = (node.log ?? []).map((entry) =>
    html("span", { class: entry.index <= node.commit ? "entry committed" : "entry" }, `${entry.index}:${entry.term} ${entry.text}`));
  if (node.snapshot) entries.unshift(html("span", { class: "entry committed" }, say("live.snapshot", node.snapshot)));
  return entries;
}

function drawNodes() {
  const list = byId("nodes");
  redraw(list, view.nodes.length, () =>
    view.nodes.map((node) =>
      html("li", {}, html("b", {}, nameOf(node.id)), html("span"), html("button"),
        html("button", { "data-act": `propose ${node.id}` }, say("live.propose")),
        html("div", { class: "log", tabindex: 0, role: "group", "aria-label": say("live.log", nameOf(node.id)) }))));
  view.nodes.forEach((node, i) => {
    const [, role, life, propose, log] = list.children[i].children;
    const verb = node.role === "down" ? "restart" : "kill";
    redraw(life, verb, () => [say(`live.${verb}`)]);
    life.dataset.act = `${verb} ${node.id}`;
    propose.hidden = log.hidden = view.task === "3a";
    role.textContent = say(`role.${roleOf(view, node)}`);
    const newest = log.lastChild;
    redraw(log, [node.log, node.commit, node.snapshot], () => logOf(node));
    if (log.lastChild !== newest) showNewest(log);
  });
  byId("proposal").hidden = view.task === "3a";
}

function drawLinks() {
  const pairs = view.nodes.flatMap(({ id: a }) => view.nodes.filter(({ id }) => id > a).map(({ id: b }) => [a, b]));
  redraw(byId("links"), pairs, () => [
    ...pairs.map(([a, b]) => html("button", {}, `${nameOf(a)}–${nameOf(b)}`)),
    html("button", { "data-act": "heal" }, say("live.heal")),
    html("button", { "data-act": "isolate" }, say("live.isolate")),
  ]);
  pairs.forEach(([a, b], i) => {
    const button = byId("links").children[i];
    button.setAttribute("aria-pressed", isCut(view, a, b));
    button.dataset.act = `${isCut(view, a, b) ? "link" : "cut"} ${a} ${b}`;
  });
}

function draw() {
  drawAlarm();
  if (view.capsule) {
    byId("capsule").hidden = false;
    byId("capsule").replaceChildren(say("live.replay"), html("code", {}, `./grade replay ${view.capsule}`));
  }
  if (!view.nodes) return;
  byId("run").textContent = say("live.run", view.task, view.seed, (view.now_ms / 1000).toFixed(2), view.event);
  picture.draw(view);
  drawNodes();
  drawLinks();
  const story = view.story.map((line) => line.replace(/(?:node |(?<=voted for |between |between \d and ))(\d)/g, (_, id) => nameOf(id)));
  redraw(byId("story"), story, () => story.reverse().map((line) => html("li", {}, line)));
  const flights = view.messages.map((message) => message.text);
  redraw(byId("flights"), flights, () => flights.map((line) => html("li", {}, line)));
}

// Resolves to true iff the program has taken the action.
function act(action) {
  const isClick = !action.startsWith("advance");
  queue = queue.then(async () => {
    try {
      view = await post("/act", { action });
      if (isClick) refusal = "";
      draw();
      return true;
    } catch (error) {
      if (!isClick) setPlaying(false);
      refusal = error.status ? error.message : say("live.ended");
      drawAlarm();
      return false;
    }
  });
  return queue;
}

async function propose(action) {
  if (!await act(`${action} ${byId("value").value.trim()}`)) return;
  byId("value").value = `v${++values}`;
  keep({ values });
}

function isolateLeader() {
  const leader = view.nodes.find((node) => roleOf(view, node) === "leader");
  for (const { id } of view.nodes) if (leader && id !== leader.id) act(`cut ${leader.id} ${id}`);
}

function choose(target) {
  const action = target.closest("[data-act]")?.dataset.act;
  if (!action) return;
  if (action === "isolate") return isolateLeader();
  if (action === "step") setPlaying(false);
  if (action === "new") byId("capsule").hidden = true;
  if (action.startsWith("propose")) return propose(action);
  act(action);
}

// The drawing changes between the two halves of a click.
document.addEventListener("pointerdown", ({ target }) => target.closest("svg") && choose(target));
document.addEventListener("click", ({ target }) => target.closest("button") && choose(target));
byId("play").addEventListener("click", () => {
  setPlaying(!isPlaying);
  act("look");
});
byId("speed").addEventListener("change", ({ target }) => keep({ speed: target.value }));
addEventListener("resize", () => document.querySelectorAll(".log").forEach(showNewest));
releaseFocusAfterClicks();

byId("speed").value = kept("speed") ?? byId("speed").value;
byId("value").value = `v${values}`;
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
