// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Chooses the lines of code that a thread's panel shows, and highlights their C++ syntax.
import { hasFailed } from "./graph.js";
import { html } from "./shell.js";

/** @import {Code, View} from "./graph.js" */

const tokens = /(\/\/.*|"(?:[^"\\]|\\.)*"|\w+)/;
const keywords = new Set(("auto bool break case class const continue delete do else for if int new noexcept return " +
  "static struct template this throw void while").split(" "));

/** Splits a source location such as "a.cpp:3" into its file and line.
 * @type {(place: string) => [string, number]} */
export const fileAndLine = (place) => [place.replace(/:\d+$/, ""), Number(place.match(/\d+$/)?.[0])];

/** @param {string} place */
export const isOwn = (place) => place.includes("/src/");

/** @type {(line: string, shared: string[]) => (Node | string)[]} */
export const highlighted = (line, shared = []) => line.split(tokens).map((token) => {
  if (token.startsWith("//")) return html("i", {}, token);
  if (shared.includes(token)) return html("b", {}, token);
  if (keywords.has(token)) return html("span", { class: "keyword" }, token);
  return /^(\d|"|true$|false$)/.test(token) ? html("span", { class: "literal" }, token) : token;
});

/** @param {string[]} lines */
export function unindented(lines) {
  const margin = Math.min(...lines.filter((line) => line.trim()).map((line) => line.search(/\S/)));
  return lines.map((line) => line.slice(margin));
}

/** Returns the body of a thread's function, without the signature and the closing brace.
 * @param {Code} code */
export const bodyOf = ({ lines }) => unindented(lines.slice(0, -1));

/** Computes a diff. Each line gets the sign "+" if only `after` has it, "-" if only `before` has it, and otherwise " ".
 * @type {(before: string[], after: string[]) => {sign: string, line: string}[]} */
export function differences(before, after) {
  if (before.length === 0) return after.map((line) => ({ sign: "+", line }));
  if (before[0] === after[0]) return [{ sign: " ", line: before[0] }, ...differences(before.slice(1), after.slice(1))];
  const removed = [{ sign: "-", line: before[0] }, ...differences(before.slice(1), after)];
  if (after.length === 0) return removed;
  const added = [{ sign: "+", line: after[0] }, ...differences(before, after.slice(1))];
  return added.length < removed.length ? added : removed;
}

/** Returns the stack that a thread's panel shows. After a failure, this is the thread's stack at the failure. If that
 * stack has no line of the learner's code, the function returns the stack of the thread's last operation in the
 * learner's code, and sets `isPast`.
 * @type {(view: View, thread: number) => {stack: string[], isPast: boolean}} */
export function stackOf(view, thread) {
  const { stack } = view.threads[thread];
  if (!hasFailed(view)) return { stack, isPast: false };
  const atFailure = view.culprits.filter((event) => event.thread === thread).at(-1)?.stack ?? stack;
  const lastOwn = view.past.flat().filter((event) => event.thread === thread && event.stack.some(isOwn)).at(-1);
  return atFailure.some(isOwn) || !lastOwn ? { stack: atFailure, isPast: false } : { stack: lastOwn.stack, isPast: true };
}
