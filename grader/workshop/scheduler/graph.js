// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Walks the graph of a level's program, which the explorer has recorded (testkit/scheduler/level_view.hpp).

/**
 * The fields are those of testkit/explore/view/view.hpp.
 * @typedef {{thread: number, name: string, object: string, value: string, order: string, note: string,
 *            stack: string[]}} Event
 * @typedef {{state: string, object: string, other: number, stack: string[]}} Thread
 * @typedef {{object: string, gone: number, value: string, threads: number[], name: string, type: string}} Value
 * @typedef {{move: string, thread: number, events: Event[], to?: number}} Offer
 * @typedef {{offers: Offer[], threads: Thread[], values: Value[], end: string, text: string, culprits: Event[]}} State
 * @typedef {State & {played: number, past: Event[][], sources?: Record<string, string[]>, edited?: string}} View
 * @typedef {{first: number, lines: string[]}} Code
 * @typedef {{code: Code[], states: State[]}} Graph
 * @typedef {{moves: string[], fails: boolean}} Schedule
 */

/** @param {State} state */
export const hasFailed = ({ end }) => !["", "passed", "spin", "stub"].includes(end);

/** @type {(graph: Graph, offer: Offer) => State} */
export const stateAfter = ({ states }, { to = 0 }) => states[to];

/** Plays the moves in the graph, and returns the resulting view. Like the C++ code, it stops before the first move that
 * is not possible.
 * @type {(graph: Graph, moves: string[]) => View} */
export function viewIn(graph, moves) {
  let state = graph.states[graph.states.length - 1];
  const past = [];
  for (const move of moves) {
    const offer = state.offers.find((each) => each.move === move);
    if (!offer) break;
    past.push(offer.events);
    state = stateAfter(graph, offer);
  }
  return { ...state, played: past.length, past };
}

/** Returns every schedule that leads from `state` to the program's end.
 * @type {(graph: Graph, state?: State) => Schedule[]} */
export function schedulesOf(graph, state = viewIn(graph, [])) {
  if (state.offers.length === 0) return [{ moves: [], fails: hasFailed(state) }];
  return state.offers.flatMap((offer) => schedulesOf(graph, stateAfter(graph, offer))
    .map(({ moves, fails }) => ({ moves: [offer.move, ...moves], fails })));
}

/** Returns the index of the first move after which the bug can no longer be triggered, or -1 if there is no such move.
 * @type {(graph: Graph, moves: string[]) => number} */
export const fatalMoveOf = (graph, moves) =>
  moves.findIndex((_, at) => !schedulesOf(graph, viewIn(graph, moves.slice(0, at + 1))).some(({ fails }) => fails));
