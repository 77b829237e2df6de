// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws the stage: the shared values, the threads, and a description of the last move.
import { firstMove, playedMoves } from "./engine.js";
import { fatalMoveOf, hasFailed } from "./graph.js";
import { graphOf, isStepper, numbered, numberOf, puzzles } from "./levels.js";
import { beadOf, colourOf, kindOf, markOf, objectName, sentenceOf, threadName, withCode } from "./sentences.js";
import { button, byId, html, prefersStillness, say } from "./shell.js";
import { drawThreads } from "./threads.js";

/** @import {Position} from "./engine.js" */
/** @import {Event, Value, View} from "./graph.js" */

const toldEventsMax = 4;

/** @param {Position} position */
const lastEvents = ({ view, span = 1 }) => view.past.slice(-span).flat();

/** @param {Value} shared */
function textOf({ object, gone, value, threads }) {
  const [kind] = object.split(" ");
  if (gone) return say("value.gone");
  if (kind === "mutex" || kind === "condition")
    return say(`value.${kind}${threads.length > 0 ? "" : "-idle"}`, threads.map(threadName).join(", "));
  return kind === "block" ? say("value.alive") : value;
}

/** Draws the shared values. A test may have many, so a value that is destroyed or unknown is shown only if the last
 * move used it.
 * @param {Position} position */
function drawValues(position) {
  const { view } = position;
  return view.values.flatMap((value) => {
    const use = lastEvents(position).filter(({ object }) => object === value.object).at(-1);
    if (isStepper() && !use && (value.gone || !textOf(value))) return [];
    const name = objectName(view, value.object);
    const looks = [use && `used ${colourOf(use.thread)}`, value.gone && "gone", !value.value && "worded"];
    return [html("li", { "class": looks.filter(Boolean).join(" "), "data-object": value.object },
      html("small", {}, value.type || (value.name && value.object)), html("code", {}, name), html("b", {}, textOf(value)))];
  });
}

/** Describes the events of a move. In a level, the thread's coloured mark (its bead) replaces the thread's name as the
 * first word.
 * @type {(view: View, events: Event[]) => (Node | string)[]} */
function toldEvents(view, allEvents) {
  // In a level, leave out the event "check", because the level has its own text for the outcome of the check. When the
  // user steps through a test, keep it.
  const events = allEvents.filter(({ name }) => isStepper() || name !== "check");
  if (events.length === 0) return ["…"];
  const told = events.length > toldEventsMax ? [events[0], ...events.slice(1 - toldEventsMax)] : events;
  return [beadOf(events[0].thread), " ", ...withCode(told.map((event) => sentenceOf(view, event)).join(" ").replace(/^[AB] /, ""))];
}

/** Tells the player that the level can no longer be won, and why. A puzzle level says so only when its run has ended,
 * and other levels say so at once. The explanation depends on the event that ruled out the win: its text is looked up
 * by that event's thread and kind, then by the kind alone, and then by the event's variable.
 * @param {Position} position */
function drawSetback(position) {
  const { level, view } = position;
  const isDue = puzzles.includes(level) ? view.end !== "" : numbered.includes(level);
  const fatal = isDue ? fatalMoveOf(graphOf(level), playedMoves(position)) : -1;
  if (fatal < 0) return [];
  const [event] = view.past[fatal];
  const causes = [`${markOf(event.thread)}.${kindOf(event)}`, kindOf(event), objectName(view, event.object)];
  const ids = causes.map((cause) => `${level}.setback.${cause}`);
  const why = say(ids.find((id) => say(id) !== id) ?? `${level}.setback`, threadName(event.thread), threadName(1 - event.thread));
  return [html("div", { class: "setback banner warn" }, html("p", {}, html("b", {}, say("story.safe")), " ", ...withCode(why)),
    button("go", fatal, "", say("story.back")))];
}

/** @param {Position} position */
function drawStory(position) {
  const { level, view } = position;
  const events = lastEvents(position);
  const start = say(`story.start${isStepper() ? "-test" : level === "0" ? "-lesson" : puzzles.includes(level) ? "-puzzle" : ""}`);
  const told = events.length > 0 ? html("p", {}, ...toldEvents(view, events)) : html("p", { class: "faint" }, start);
  if (hasFailed(view) && level !== "0") {
    const failure = isStepper() ? say(`end.${view.end}`) : say(`${level}.harm`);
    return [told, html("p", { class: "banner bad" }, html("b", {}, "✕ ", ...withCode(failure)))];
  }
  const isTold = view.end && isStepper();
  return [told, ...(isTold ? [html("p", { class: "banner faint" }, say(`end.${view.end}`))] : drawSetback(position))];
}

/** Draws the list of past moves. A click on a move goes back to the position after that move.
 * @param {Position} position */
function drawPast({ view }) {
  const skipped = view.played - view.past.length;
  const moves = view.past.map((events, at) => html("li", {}, button("go", firstMove() + skipped + at + 1, "", ...toldEvents(view, events))));
  return [html("h2", {}, say("past.title")),
    moves.length > 0 ? html("ol", { start: skipped + 1 }, ...moves) : html("p", { class: "faint" }, say("past.none")),
    button("copy-link", "", "", say("script.link"))];
}

/** Animates an event: for a store, the value flies from the thread to the shared variable, and for a load it flies
 * back.
 * @param {Event} [event] */
function animate(event) {
  const tile = [...byId("values").children].find((each) => each.getAttribute("data-object") === event?.object);
  if (!event?.value || !tile || prefersStillness) return;
  const stage = byId("stage").getBoundingClientRect();
  const ends = [byId(`thread-${event.thread}`), tile].map((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { translate: `${x + width / 2 - stage.x}px ${y + height / 2 - stage.y}px` };
  });
  if (kindOf(event).startsWith("load")) ends.reverse();
  const token = html("span", { "class": `token bead ${colourOf(event.thread)}`, "aria-hidden": true }, event.value.split(" -> ").pop() ?? "");
  byId("stage").append(token);
  token.animate([ends[0], { ...ends[1], opacity: 1, offset: 0.8 }, { ...ends[1], opacity: 0 }], { duration: 550, easing: "ease-in-out" })
    .finished.then(() => token.remove());
}

/** @type {(position: Position, isMove: boolean) => void} */
export function drawStage(position, isMove) {
  byId("stage").classList.toggle("puzzle", puzzles.includes(numberOf(position.level)));
  byId("values").replaceChildren(...drawValues(position));
  byId("threads").replaceChildren(...drawThreads(position));
  byId("story").replaceChildren(...drawStory(position));
  byId("past").replaceChildren(...drawPast(position));
  const list = byId("past").querySelector("ol");
  list?.scrollTo(0, list.scrollHeight);
  if (isMove) animate(lastEvents(position).filter(({ value }) => value).at(-1));
}
