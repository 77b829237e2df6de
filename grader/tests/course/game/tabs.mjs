// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests what the game remembers: wins from two tabs, a win by a typed script, and the position in each level. Also
// tests that the text for sharing a win contains no local address.
import assert from "node:assert/strict";
import { browser, given, has, move, open, page, press, settled, textOf } from "./player.mjs";

const starred = () => page.$$eval("#levels .won", (buttons) => buttons.map(({ textContent }) => textContent));

async function mergesWins() {
  await open("#level=1");
  const other = await browser.newPage();
  await other.goto(`${given.url}#level=6&script=${given.attacks[6].join(";")}`);
  await other.waitForSelector("#game.won");
  await page.bringToFront();
  await page.waitForSelector("#levels .won");
  for (const command of given.attacks[1]) await move(command);
  await other.close();
  await page.reload();
  await settled();
  assert.deepEqual(await starred(), ["1★", "6★"]);
}

async function marksTypedWin() {
  await open("#level=5");
  await press("#editor summary");
  await page.type("#script", given.attacks[5].join(";"));
  await press("[data-do=run]");
  assert.deepEqual(await starred(), ["5★"]);
}

async function sharesNoLocalAddress() {
  await page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => (window.copied = text);
  });
  await press("[data-do=challenge]");
  assert.equal(await page.evaluate("copied"), "I broke Raft 5 in 6 moves. Can you? The game is “Break Raft”, in the C++ course Patina.");
}

async function resumesLevels() {
  await open("#level=3");
  for (const command of given.attacks[3].slice(0, 3)) await move(command);
  await press("[data-do=undo]");
  await press('#levels [data-with="0"]');
  await press('#levels [data-with="3"]');
  assert.match(await textOf("#steps"), /Moves: 2/);
  await page.goto("about:blank");
  await page.goto(`${given.url}#level=3`);
  await settled();
  assert.match(await textOf("#steps"), /Moves: 2/);
  assert(await has("[data-do=redo]:enabled"));
}

async function goesBackToTheStart() {
  await open("#level=4");
  await move("campaign 1");
  await page.evaluate(() => history.back());
  await page.waitForFunction(() => document.body.innerText.includes("Moves: 0"));
}

await mergesWins();
await marksTypedWin();
await sharesNoLocalAddress();
await resumesLevels();
await goesBackToTheStart();
await browser.close();
