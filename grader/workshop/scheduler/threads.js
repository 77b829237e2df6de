// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A panel for each thread: its state, its code with the current line, and the buttons that let it go on.
import { bodyOf, differences, fileAndLine, highlighted, isOwn, stackOf, unindented } from "./code.js";
import { stateAfter } from "./graph.js";
import { graphOf, isFixed, isStepper, numberOf } from "./levels.js";
import { beadOf, colourOf, markOf, outcomeOf, stateOf, withCode } from "./sentences.js";
import { button, html, iconOf, say } from "./shell.js";

/** @import {Position} from "./engine.js" */
/** @import {Offer, View} from "./graph.js" */

const playIcon = "M7 4v16l13-8z";

/** The frame that the learner has chosen in each thread's stack. @type {Map<number, string>} */
export const chosenFrames = new Map();

/** `place` is the line that the thread runs next, or at which it has failed.
 * @type {(view: View, thread: number, rows: {text: string, number: number, isNew?: boolean}[], place?: string) => Element} */
function drawCode(view, thread, rows, place = "") {
  const shared = view.values.flatMap(({ name }) => name.match(/[a-z_]\w*/gi) ?? []);
  const isCulprit = view.culprits.some((event) => event.thread === thread && event.stack.includes(place));
  const pointer = isCulprit ? "✕" : stackOf(view, thread).isPast ? "•" : "▶";
  const lines = rows.map(({ text, number, isNew }) => {
    const isCurrent = number === fileAndLine(place)[1];
    const mark = isCurrent ? pointer : isNew ? "+" : "";
    return html("li", { "class": isCurrent && isCulprit ? "culprit" : isNew ? "added" : "", "aria-current": isCurrent && "step" },
      html("span", { "class": "gutter", "aria-hidden": true }, mark), isStepper() ? html("small", {}, String(number)) : "",
      html("code", {}, ...highlighted(text, shared)));
  });
  const scrolls = isStepper() ? { tabindex: 0, role: "group", "aria-label": say("label.code", markOf(thread)) } : undefined;
  return html("div", { class: "code", ...scrolls }, html("ol", { class: "plain" }, ...lines));
}

/** @type {(offer: Offer, look: string, ...children: (Node | string)[]) => Element} */
const moveButton = (offer, look, ...children) => button("move", offer.move, look, ...children);

/** @type {(view: View, offers: Offer[]) => Element[]} */
const outcomeButtons = (view, offers) => offers.map((offer) => moveButton(offer, "", outcomeOf(view, offer.events[0])));

/** @type {(offer: Offer, place: string) => Element[]} */
const lineButtons = (offer, place) => [
  button("line", `${offer.thread} ${place}`, "run", iconOf(playIcon), say("do.line")),
  moveButton(offer, "", say("do.operation"))];

/** Returns the buttons of a thread in a level. A line with one operation gets a single button. A line with several gets
 * one button for the whole line, and one for the next operation.
 * @type {(position: Position, thread: number) => Element[]} */
function levelButtons({ level, view }, thread) {
  const offers = view.offers.filter((offer) => offer.thread === thread);
  const [place] = view.threads[thread].stack;
  if (offers.length > 1) return outcomeButtons(view, offers);
  const after = offers.length > 0 ? stateAfter(graphOf(level), offers[0]) : undefined;
  if (after?.end === "" && after.threads[thread].state === "ready" && after.threads[thread].stack[0] === place)
    return lineButtons(offers[0], place);
  const run = button("move", markOf(thread).toLowerCase(), "run", iconOf(playIcon), say("do.run", markOf(thread)));
  run.disabled = !after;
  return [run];
}

/** Shows the thread's last two local variables. A variable's value is the result of the last operation on the line that
 * declares it. For an exchange, that is the old value.
 * @type {(position: Position, thread: number) => Element[]} */
function drawLocals({ level, view }, thread) {
  const { first, lines } = graphOf(level).code[thread];
  const lineOf = (/** @type {{stack: string[]}} */ { stack: [place = ""] }) => fileAndLine(place)[1] - first;
  return lines.flatMap((line, at) => {
    const name = line.match(/\bint (\w+) =/)?.[1];
    const event = view.past.flat().filter((each) => each.thread === thread && lineOf(each) === at).at(-1);
    if (!name || !event || lineOf(view.threads[thread]) === at) return [];
    const value = event.value.split(" -> ").at(event.name === "exchange" ? 0 : -1);
    return [html("code", { class: "local" }, `${name} = ${value}`)];
  }).slice(-2);
}

/** @type {(view: View, thread: number, state: string, parts: {notes: Element[], code: Element[], buttons: Element[]}) => Element} */
function drawPanel(view, thread, state, { notes, code, buttons }) {
  const name = say("thread.title", markOf(thread));
  return html("div", { "id": `thread-${thread}`, "class": `thread ${colourOf(thread)} ${view.threads[thread].state}`,
    "role": "group", "aria-label": name },
  html("header", {}, beadOf(thread), html("b", {}, name), html("span", { class: "state" }, ...withCode(state)), ...notes),
  ...code, html("div", { class: "buttons" }, ...buttons));
}

/** @type {(position: Position, thread: number) => Element} */
function drawLevelThread(position, thread) {
  const { level, view } = position;
  const code = graphOf(level).code[thread];
  const before = bodyOf(isFixed(level) ? graphOf(numberOf(level)).code[thread] : code);
  const rows = differences(before, bodyOf(code)).filter(({ sign }) => sign !== "-")
    .map(({ sign, line }, at) => ({ text: line, number: code.first + at, isNew: sign === "+" }));
  const end = code.first + rows.length;
  if (graphOf(level).states.some(({ threads }) => threads[thread].stack[0]?.endsWith(`:${end}`)))
    rows.push({ text: `// ${say("thread.end")}`, number: end, isNew: false });
  return drawPanel(view, thread, stateOf(view, thread), { notes: drawLocals(position, thread),
    code: [drawCode(view, thread, rows, stackOf(view, thread).stack[0])], buttons: levelButtons(position, thread) });
}

/** @type {(view: View, thread: number, place: string) => Element} */
function drawExcerpt(view, thread, place) {
  const [file, line] = fileAndLine(place);
  const around = view.threads.length > 2 || innerHeight < 720 ? 2 : 4;
  const first = Math.max(1, line - around);
  const lines = unindented(view.sources?.[file].slice(first - 1, line + around) ?? []);
  return drawCode(view, thread, lines.map((text, at) => ({ text, number: first + at })), place);
}

/** @type {(position: Position, thread: number) => Element} */
function drawTestThread({ view }, thread) {
  const { stack, isPast } = stackOf(view, thread);
  const place = stack.find((each) => each === chosenFrames.get(thread)) ?? stack.find(isOwn) ?? stack[0];
  const frames = [...new Set(stack)].map((each) => {
    const made = button("frame", `${thread} ${each}`, "", each.slice(each.lastIndexOf("/") + 1));
    made.setAttribute("aria-current", String(each === place));
    made.title = each;
    return made;
  });
  const offers = view.offers.filter((offer) => offer.thread === thread);
  const isReady = view.threads[thread].state === "ready" && offers.length > 0;
  const buttons = isReady ? [...lineButtons(offers[0], place), ...outcomeButtons(view, offers.slice(1))] : outcomeButtons(view, offers);
  const code = place ? [drawExcerpt(view, thread, place), html("div", { class: "frames" }, ...frames)] : [];
  return drawPanel(view, thread, isPast ? say("state.past") : stateOf(view, thread), { notes: [], code, buttons });
}

/** @param {Position} position */
export const drawThreads = (position) =>
  position.view.threads.map((_, thread) => (isStepper() ? drawTestThread : drawLevelThread)(position, thread));
