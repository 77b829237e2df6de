// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the game You Are the Scheduler on a small screen, with the keyboard, through its URL, and with the
// accessibility checker axe-core.
import assert from "node:assert/strict";
import axe from "axe-core";
import { browser, given, has, open, page, press, settled, textOf } from "./player.mjs";

/** Runs in the page, and returns what is wrong with each of these positions. */
async function faultsOf(fragments) {
  const faults = [];
  const top = (selector) => document.querySelector(selector).getBoundingClientRect().top;
  for (const fragment of fragments) {
    await new Promise((resolve) => {
      addEventListener("hashchange", () => setTimeout(resolve), { once: true });
      location.hash = fragment;
    });
    scrollTo(0, 0);
    const story = document.querySelector("#story");
    if (story.lastElementChild.getBoundingClientRect().bottom > top("#bar")) faults.push(`${fragment} is too high`);
    if ([...document.querySelectorAll(".code, #values, #values li, html")].some((each) => each.scrollWidth > each.clientWidth))
      faults.push(`${fragment} is too wide`);
    if ([...document.querySelectorAll("#values small")].some((type) => type.offsetHeight === 0))
      faults.push(`${fragment} hides a type`);
    if (/undefined|NaN|[{}]|\w\.[a-z]{3}/.test(story.textContent) || !document.querySelector("#trouble").hidden)
      faults.push(`${fragment} says ${story.textContent}`);
  }
  return faults;
}

/** In every reachable position, the code, the values with their types, and the explanation are visible without
 * scrolling. */
async function fitsOnPhone() {
  const positions = new Set();
  given.positions.forEach((variants, level) => variants.forEach((scripts, isFixed) => {
    for (const script of scripts.filter((each) => level > 0 || "abab".startsWith(each)))
      positions.add(`level=${level}${isFixed ? "-fixed" : ""}&script=${script}`);
  }));
  for (const language of ["en", "zh"]) {
    const fragments = [...positions].map((position) => `${position}&lang=${language}`);
    // Reopen the page after every 150 positions, because a browser ignores a page that changes its URL too often.
    while (fragments.length > 0) {
      await open();
      assert.deepEqual(await page.evaluate(faultsOf, fragments.splice(0, 150)), []);
    }
  }
}

async function followsLessonByKeyboard() {
  await open();
  for (let keys = 0; keys < 200 && await has(".wanted"); ++keys)
    await page.keyboard.press(await has(".wanted:focus") ? "Enter" : "Tab");
  assert(await has("#verdict:focus"));
}

async function keepsFocusOnThread() {
  await open("#level=11");
  await page.focus("#thread-1 .run");
  for (let keys = 0; keys < 3; ++keys) {
    await page.keyboard.press("Enter");
    await settled();
    assert(await has("#thread-1 .run:focus"));
  }
}

async function explainsPuzzleAtItsEnd() {
  await open("#level=9&script=bbbbb");
  assert(!await has(".setback"));
  assert.match(await textOf("#thread-1"), /first = 1.*second = 2/);
  await open("#level=9&script=bbbbbaaa");
  assert.match(await textOf(".setback"), /B took the stack before/);
}

async function runsLinesAndExplainsSetbacks() {
  await open("#level=4");
  await press("#thread-0 [data-do=line]");
  assert.match(await textOf("#story"), /reads last, and sees 0\. A writes 1 to last.*different rows/);
  assert.match(await textOf("#thread-0 .local"), /row = 1/);
  await page.reload();
  await settled();
  await press(".setback button");
  assert(!await has(".setback") && page.url().endsWith("#level=4&script=aa&at=1"));
  await press("[data-do=hint]");
  assert.match(await textOf("#mission"), /Hint 1:/);
}

async function refusesBadAddresses() {
  for (const [fragment, message] of [
    ["level=1&script=<img src=x>", /no schedule/],
    [`level=1&script=${"ab".repeat(40000)}`, /too long/],
    ["level=1&script=aaab", /Move 3 .* not possible/],
    ["level=1&script=1:weak:a", /no schedule/],
    ["level=1&script=%ff%00%&at=-1", /no schedule/],
    ["level=0&script=bb", /lesson/],
    ["level=0-fixed", /no level/],
    ["level=constructor", /no level/],
  ]) {
    await open(`#${fragment}`);
    assert.match(await textOf("#trouble"), message);
    await press("#threads [data-do=move]:enabled");
    assert(await has("#trouble[hidden]") && !await has("img"));
  }
}

async function audit(fragment) {
  await open(fragment);
  await page.$$eval("details", (all) => all.forEach((each) => each.setAttribute("open", "")));
  await page.evaluate(axe.source);
  for (const [width, value] of [[1366, "light"], [390, "dark"]]) {
    await page.setViewport({ width, height: 2400, hasTouch: true });
    await page.emulateMediaFeatures([{ name: "prefers-color-scheme", value }, { name: "prefers-reduced-motion", value: "reduce" }]);
    const { violations } = await page.evaluate(() => window.axe.run({ resultTypes: ["violations"] }));
    assert.deepEqual(violations.map(({ id, nodes }) => `${fragment} ${value} ${id}: ${nodes[0].html}`), []);
  }
}

async function movesValues() {
  await page.emulateMediaFeatures([{ name: "prefers-reduced-motion", value: "no-preference" }]);
  await open("#level=1");
  await Promise.all([page.waitForSelector(".token"), press("#thread-0 .run")]);
  await page.waitForSelector(".token", { hidden: true });
}

await fitsOnPhone();
await followsLessonByKeyboard();
await keepsFocusOnThread();
await explainsPuzzleAtItsEnd();
await runsLinesAndExplainsSetbacks();
await refusesBadAddresses();
for (const fragment of ["0&script=ab", "12", "9&script=aabbbbba",
  "3&script=ababab", "6&script=aaa&lang=zh", "7-fixed&script=bbbbaaaa", "8&script=aab"])
  await audit(`#level=${fragment}`);
await movesValues();
await browser.close();
