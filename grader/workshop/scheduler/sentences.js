// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Describes events, moves and the states of threads, in the page's language.
import { isStepper } from "./levels.js";
import { html, say } from "./shell.js";

/** @import {Event, View} from "./graph.js" */

/** Returns a thread's short name: a letter such as "A" in a level, and the explorer's thread number in a test.
 * @param {number} thread */
export const markOf = (thread) => (isStepper() ? String(thread) : String.fromCharCode(65 + thread));

/** @param {number} thread */
export const threadName = (thread) => (isStepper() ? say("thread.name", thread) : markOf(thread));

/** @param {number} thread */
export const colourOf = (thread) => `t${thread % 4}`;

/** @type {(thread: number, more?: string) => Element} */
export const beadOf = (thread, more = "") => html("span", { class: `bead ${colourOf(thread)}` }, markOf(thread) + more);

/** Draws a move as its thread's coloured mark. The mark gets an asterisk if the move chooses a special outcome, such as
 * a load that returns an old value.
 * @param {string} move */
export const beadOfMove = (move) => beadOf(move.charCodeAt(0) - 97, move.length > 1 ? "*" : "");

/** Text in backquotes becomes code. @type {(text: string) => (Node | string)[]} */
export const withCode = (text) => text.split("`").map((part, at) => (at % 2 ? html("code", {}, part) : part));

/** Returns an object's name in the source code. If several objects have that name, the object's number is appended.
 * @type {(view: View, object: string) => string} */
export function objectName({ values }, object) {
  const name = values.find((value) => value.object === object)?.name;
  if (!name) return object;
  return values.filter((value) => value.name === name).length > 1 ? `${name} #${object.split(" ")[1]}` : name;
}

/** The kind of an event, which is the last part of the ids of its sentences in en.json.
 * @param {Event} event */
export function kindOf({ name, value, note }) {
  const isSpurious = note === "for no reason";
  if (value.includes(" -> ")) return "change";
  if (name === "compare_exchange") return isSpurious ? "exchange-spurious" : "exchange-failed";
  if (name === "load" && note === "old") return "load-old";
  if (name === "store" && note === "early") return "store-early";
  if (name === "read" || name === "write") return value ? { read: "load", write: "store" }[name] : name;
  if (/^(notify|unpark)_/.test(name)) return note.startsWith("nobody") ? "notify-nobody" : "notify";
  if (name === "park") return note === "sleeps" ? "park" : "park-not";
  if (name === "wake up" && isSpurious) return "wake-spurious";
  return name.replace(" ", "-");
}

/** Returns the sentence with the id `${prefix}.KIND` for this event, or "" if there is no such sentence.
 * @type {(prefix: string, view: View, event: Event) => string} */
function sayOf(prefix, view, event) {
  const id = `${prefix}.${kindOf(event)}`;
  const [before, after] = event.value.replace(", not exchanged", "").split(" -> ");
  const others = (`${event.note} ${event.object}`.match(/(?<=thread )\d+/g) ?? [])
    .map((number) => threadName(Number(number) - (isStepper() ? 0 : 1)));
  const text = say(id, threadName(event.thread), objectName(view, event.object), before, after, others.join(", "), event.note);
  return text === id ? "" : text;
}

/** @type {(view: View, event: Event) => string} */
export function sentenceOf(view, event) {
  const { thread, name, object, value, order, note } = event;
  const words = [name, objectName(view, object), value, note].filter(Boolean).join(" ");
  const text = sayOf("event", view, event) || say("event.other", threadName(thread), words);
  return isStepper() && order ? text.replace(/[.。]$/, ` (${order})$&`) : text;
}

/** Returns the label of a button that chooses one of several possible outcomes of a step.
 * @type {(view: View, event: Event) => string} */
export const outcomeOf = (view, event) => sayOf("outcome", view, event) || `${event.name} ${event.value}`;

/** @type {(view: View, number: number) => string} */
export function stateOf(view, number) {
  const { state, object, other } = view.threads[number];
  const next = view.offers.find(({ thread }) => thread === number)?.events[0];
  if (state === "ready") return next ? sayOf("next", view, next) : "";
  const holders = view.values.find((value) => value.object === object)?.threads ?? [];
  return say(`state.${state}`, objectName(view, object), holders.map(threadName).join(", "), threadName(other));
}
