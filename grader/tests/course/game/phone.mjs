// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks that on a small phone a player sees every essential part of the game without scrolling: in the lesson, and
// after each move of each level.
import assert from "node:assert/strict";
import { browser, given, has, move, open, page, press } from "./player.mjs";

const setbacks = {
  3: "campaign 1;stabilize;away 1;campaign 2;stabilize;back;restart 1;campaign 1;stabilize",
  4: "campaign 1;stabilize;away 1;campaign 2;stabilize;read 1 1",
};

// Runs in the page. A part counts as hidden if it is missing, beyond the screen, or under another one.
function hiddenAmong(selectors) {
  scrollTo(0, 0);
  const isVisible = (part) => {
    const { left, right, top, bottom, height } = part.getBoundingClientRect();
    const isOnTop = (y) => part.contains(document.elementFromPoint((left + right) / 2, y));
    return height > 0 && left >= 0 && right <= innerWidth && isOnTop(top + 2) && isOnTop(bottom - 2);
  };
  return selectors.filter((selector) => {
    const parts = [...document.querySelectorAll(selector)];
    return parts.length === 0 || !parts.every(isVisible);
  });
}

async function expectOnScreen(...more) {
  const parts = ["#mission", "#field", "#logs", "#actions", ...more];
  assert.deepEqual(await page.evaluate(hiddenAmong, parts), [], page.url());
}

await page.setViewport({ width: 390, height: 664, hasTouch: !given.browser.includes("firefox") });
for (const language of ["en", "zh"]) {
  await open(`#level=0&lang=${language}`);
  while (await has(".wanted")) {
    await expectOnScreen("#play .wanted");
    await press(".wanted");
  }
  for (const [level, commands] of Object.entries(given.attacks)) {
    await open(`#level=${level}&lang=${language}`);
    while (await has("[data-do=hint]")) await press("[data-do=hint]");
    for (const command of commands.filter((each) => !each.startsWith("nodes"))) {
      await expectOnScreen("#story p");
      await move(command);
    }
    assert(await has(".won #verdict"));
  }
  for (const [level, script] of Object.entries(setbacks)) {
    await open(`#level=${level}&script=${script}&lang=${language}`);
    await expectOnScreen("#story p");
  }
  await open(`#level=5&script=campaign 1;stabilize;restart 2&lang=${language}`);
  await expectOnScreen("#story .banner");
}
await browser.close();
