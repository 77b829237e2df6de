// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Follows the lesson and wins each level by clicking. Prints the winning scripts, which it copies from the page, and
// how long the clicks took.
import assert from "node:assert/strict";
import { browser, given, has, move, page, press, settled, textOf } from "./player.mjs";

// Runs in the page. Measures the time from each click until the game has laid out the new position.
function timeClicks() {
  const game = document.getElementById("game");
  let began = 0;
  window.clicksMs = [];
  addEventListener("click", () => (began = performance.now()), true);
  new MutationObserver(() => {
    if (game.ariaBusy === "false" && game.offsetHeight > 0) window.clicksMs.push(performance.now() - began);
  }).observe(game, { attributeFilter: ["aria-busy"] });
}

async function pasted() {
  await page.focus("#script");
  await page.keyboard.down("Control");
  await page.keyboard.press("a");
  await page.keyboard.press("v");
  await page.keyboard.up("Control");
  return page.$eval("#script", ({ value }) => value);
}

await page.goto(given.url);
if (!await has("#game")) { // the site's home page
  const link = await page.waitForSelector(".VPHero a[href*=game]");
  assert(await link.isIntersectingViewport({ threshold: 1 }));
  await Promise.all([page.waitForNavigation(), link.click()]);
}
await settled();
await page.evaluate(timeClicks);
for (let taps = 0; taps < 60 && await has(".wanted"); ++taps) await press(".wanted");
assert.match(await textOf("#verdict"), /Lesson complete/);
await press("#editor summary");

let copied = "";
for (const [level, commands] of Object.entries(given.attacks)) {
  await press("#verdict .primary");
  for (const command of commands) if (!command.startsWith("nodes")) await move(command);
  assert.match(await textOf("#verdict"), new RegExp(`You broke Raft ${level}.*★.*The rule:.*In real life:`));
  await press("#verdict [data-do=copy-script]");
  copied += await pasted();
}
assert.match(await textOf("#verdict"), /all eight/);
console.log(JSON.stringify({ copied, clicksMs: await page.evaluate("clicksMs") }));
await browser.close();
