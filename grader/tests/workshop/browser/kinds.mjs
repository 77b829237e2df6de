// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks one page for four kinds of fault, and prints a line for each finding. test_pages.py describes the pages.
// Usage: node kinds.mjs CHROMIUM NAME < {url, ready, ...}. Saves a screenshot at each screen size.
import { readFileSync } from "node:fs";
import { browser } from "./launch.mjs";
import { Visitor } from "./visitor.mjs";

const name = process.argv[3];
const given = JSON.parse(readFileSync(0));
const phones = [[320, 568], [390, 844], [844, 390], [932, 430]];
const projectors = [[1024, 768], [1280, 600], [1366, 768], [1920, 1080]];
const report = (...words) => console.log(name, ...words);

// Runs in the page. Returns the elements that are missing, beyond the screen, scrolled away, or under another element.
function hiddenAmong(selectors) {
  const isSeen = (part) => {
    const { left, right, top, bottom } = part.getBoundingClientRect();
    const points = [[left + 3, (top + bottom) / 2], [right - 3, (top + bottom) / 2], [(left + right) / 2, top + 3], [(left + right) / 2, bottom - 3]];
    return points.every(([x, y]) => part.contains(document.elementFromPoint(x, y)));
  };
  return selectors.filter((selector) => {
    const parts = [...document.querySelectorAll(selector)];
    return parts.length === 0 || !parts.every(isSeen);
  });
}

// Runs in the page. Returns the elements that stick out sideways from the screen, or from an element around them.
function cutAmong(selectors) {
  const isCut = (part) => {
    const { left, right } = part.getBoundingClientRect();
    const frames = [];
    for (let frame = part.parentElement; frame; frame = frame.parentElement)
      if (frame.matches("html, th") || getComputedStyle(frame).overflowX !== "visible") frames.push(frame.getBoundingClientRect());
    return frames.some((frame) => left < frame.left - 1 || right > frame.right + 1);
  };
  const cut = selectors.filter((selector) => !document.querySelector(selector) || [...document.querySelectorAll(selector)].some(isCut));
  return document.documentElement.scrollWidth > innerWidth ? ["the page", ...cut] : cut;
}

/** At no size is the page wider than the screen, or is `whole` cut. A projector shows `projected` without scrolling. */
async function checkLayout({ url, ready, whole = [], projected = [] }) {
  for (const size of [...phones, ...projectors]) {
    const [width, height] = size;
    const visitor = await Visitor.open(url, ready, { width, height });
    await visitor.page.screenshot({ path: `${name}-${width}x${height}.png`, optimizeForSpeed: true });
    for (const part of await visitor.page.evaluate(cutAmong, whole)) report(size, part, "is too wide");
    if (projectors.includes(size))
      for (const part of await visitor.page.evaluate(hiddenAmong, projected)) report(size, part, "is out of view");
    await visitor.close();
  }
}

/** After a click on one of `controls`, Space presses no control. A control that Enter has pressed leaves the focus on one. */
async function checkFocus({ url, ready, controls = [] }) {
  const visitor = await Visitor.open(url, ready);
  const isOnControl = () => visitor.page.evaluate(() => document.activeElement.matches("button, summary"));
  for (const control of controls) {
    await visitor.take(control);
    if (await isOnControl()) report(control, "keeps the focus after a click");
  }
  if (controls.length > 0) {
    await visitor.page.focus(controls.at(-1));
    await visitor.take({ key: "Enter" });
    if (!await isOnControl()) report(controls.at(-1), "loses the keyboard's focus");
  }
  await visitor.close();
}

/** What `changes` have done to the text of `state` is still there after a reload. */
async function checkReload({ url, ready, changes, state }) {
  if (!changes) return;
  const visitor = await Visitor.open(url, ready);
  const opened = await visitor.read(state);
  await visitor.take(...changes);
  const changed = await visitor.read(state);
  if (changed === opened) report("the changes do not show in", state);
  await visitor.reload();
  const reloaded = await visitor.read(state);
  if (reloaded !== changed) report("a reload turns", JSON.stringify(changed), "into", JSON.stringify(reloaded));
  await visitor.close();
}

/** The error that `mistake` causes is on the screen, and stays there during `meanwhile` and while time passes. */
async function checkError({ url, ready, mistake, meanwhile = [], polls }) {
  if (!mistake) return;
  const visitor = await Visitor.open(url, ready, { width: 390, height: 664 });
  await visitor.take(...mistake);
  await visitor.page.waitForSelector("[role=alert]:not([hidden])");
  const said = await visitor.read("[role=alert]");
  await visitor.take(...meanwhile);
  await visitor.page.evaluate(() => {
    const now = performance.now.bind(performance);
    performance.now = () => now() + 60_000;
  });
  for (let count = 0; polls && count < 3; ++count) await visitor.page.waitForResponse((response) => response.ok());
  const hidden = await visitor.page.evaluate(hiddenAmong, ["[role=alert]"]);
  if (hidden.length > 0 || await visitor.read("[role=alert]") !== said) report("the error vanishes:", said);
  await visitor.close();
}

/** A page says so if one of its files is lost on the way. */
async function checkLostFile({ url, ready }) {
  const visitor = await Visitor.open(url, ready);
  await visitor.page.setCacheEnabled(false);
  await visitor.page.setRequestInterception(true);
  visitor.page.on("request", (request) => (request.url().endsWith("/base.css") ? request.abort() : request.continue()));
  await visitor.reload();
  if (!await visitor.read("#loading-failed")) report("does not say that a file is lost");
  await visitor.close();
}

for (const check of [checkLayout, checkFocus, checkReload, checkError, checkLostFile]) await check(given);
await browser.close();
