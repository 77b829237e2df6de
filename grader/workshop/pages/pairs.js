// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws the board's table of pairs and tests. Every name is shown in full. On a projector, the table gets the number of
// columns and the font size with which all pairs fit on the screen.
import { byId, html, redraw } from "./dom.js";
import { say } from "./words.js";

/** @typedef {{name: string, verdicts: string[], hand_s: number | null}} Pair */
/** @typedef {{pairs: Pair[], steps: string[], heads: string[], path_size: number}} BoardView */

// The same condition as in style.css.
export const projector = matchMedia("(min-width: 50rem) and (min-height: 30rem) and (orientation: landscape)");

const fontPxMin = 10;
const headPxMin = 10 / 0.65;  // style.css keeps the heads as large as they are at this font size
const cellEm = 1.15;  // the least width of a test's column
const markEm = 3.2;   // beside a name: two marks, and padding
const gapEm = 1;

/** @param {string} verdict */
function cellOf(verdict) {
  if (verdict === "PASS") return html("td", { class: "pass", title: say("board.passes") }, "✓");
  if (verdict === "BUILD" || verdict === "REFUSED") return html("td", { class: "build", title: verdict }, "!");
  const isOpen = ["", "NOT_IMPLEMENTED", "SKIPPED", "GRADER_ERROR"].includes(verdict);
  return isOpen ? html("td", { title: say("board.open") }, "·") : html("td", { class: "fail", title: verdict }, "✕");
}

/** @type {(view: BoardView, pairs: Pair[]) => Element} */
function tableOf(view, pairs) {
  const steps = view.steps.map((step, i) => html("th", { scope: "col", title: step }, html("span", {}, view.heads[i])));
  const rows = pairs.map(({ name, verdicts, hand_s }) => {
    const isUp = hand_s !== null;
    const isDone = verdicts.slice(0, view.path_size).every((each) => each === "PASS");
    const tone = isUp ? "warn" : isDone ? "good" : "";
    const mark = (isUp ? "↑ " : "") + (isDone ? "★ " : "");
    const cells = verdicts.map(cellOf);
    for (const cell of cells.slice(view.path_size)) cell.classList.add("bonus");
    return html("tr", {}, html("th", { scope: "row", class: tone }, mark, html("bdi", {}, name)), ...cells);
  });
  const head = html("tr", {}, html("th", {}, say("board.pair")), ...steps);
  return html("table", {}, html("thead", {}, head), html("tbody", {}, ...rows));
}

/** Measures one table with all pairs, sets the largest font size at which the pairs fit, and returns the number of
 * columns for that size. If not even the smallest font is enough, the table scrolls.
 * @type {(holder: HTMLElement, view: BoardView) => number} */
function fit(holder, view) {
  holder.className = "";
  holder.style.cssText = "";
  if (!projector.matches || view.pairs.length === 0) return 1;
  holder.replaceChildren(tableOf(view, view.pairs));
  const fullPx = parseFloat(getComputedStyle(holder).fontSize);
  const boxes = (/** @type {string} */ selector) => [...holder.querySelectorAll(selector)].map((each) => each.getBoundingClientRect());
  const nameEm = Math.max(...boxes("bdi").map(({ width }) => width)) / fullPx + markEm;
  const rowEm = boxes("tbody")[0].height / fullPx / view.pairs.length;
  const headEm = boxes("thead")[0].height / fullPx + 1;
  const { width, height } = holder.getBoundingClientRect();
  const layouts = [1, 2, 3, 4].map((columns) => {
    const widePx = width / (columns * (nameEm + view.steps.length * cellEm + gapEm) - gapEm);
    const rowsEm = Math.ceil(view.pairs.length / columns) * rowEm;
    const highPx = Math.min(height / (headEm + rowsEm), (height - headEm * headPxMin) / rowsEm);
    return { columns, widePx, px: Math.min(fullPx, widePx, highPx) };
  }).filter(({ columns, widePx }) => columns === 1 || widePx >= fontPxMin);
  const { columns, px } = layouts.reduce((best, each) => (each.px > best.px ? each : best));
  holder.style.fontSize = `${Math.max(px, fontPxMin)}px`;
  holder.style.setProperty("--name", `${nameEm}em`);
  holder.classList.toggle("wide", (width / columns / px - nameEm) / view.steps.length > 3);
  return columns;
}

let layout = { key: "", columns: 1 };

/** @param {BoardView} view */
export function drawPairs(view) {
  const holder = byId("pairs");
  const space = projector.matches && [innerWidth, innerHeight, holder.offsetWidth, holder.offsetHeight];
  const key = JSON.stringify([view.pairs.map(({ name }) => name), view.steps, space]);
  if (key !== layout.key) layout = { key, columns: fit(holder, view) };
  const rows = Math.ceil(view.pairs.length / layout.columns);
  redraw(holder, [key, view.pairs.map(({ verdicts, hand_s }) => [verdicts, hand_s !== null])], () =>
    Array.from({ length: layout.columns }, (_, i) => tableOf(view, view.pairs.slice(i * rows, (i + 1) * rows))));
}
