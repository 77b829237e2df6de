// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wins the lesson and every level of You Are the Scheduler by clicks, and runs each fixed program to its end.
import assert from "node:assert/strict";
import { browser, given, has, open, press, textOf } from "./player.mjs";

async function play(moves) {
  for (const move of moves) {
    assert(await has("#verdict[hidden]"));
    await press(`#threads [data-do=move][data-with="${move}"]`);
  }
  assert(await has("#game.won"));
}

await open();
await play(given.wins[0]);
for (let level = 1; level < given.wins.length; ++level) {
  await press(`#verdict [data-do=level][data-with="${level}"]`);
  await play(given.wins[level]);
  assert(await has("#verdict .added"));
  assert.match(await textOf("#verdict"), /And in Rust\?/);
  await press(`#verdict [data-with="${level}-fixed"]`);
  await play(given.fixed[level]);
  assert.match(await textOf("#verdict"), /all \d+ schedules, and each is safe/);
}
assert.match(await textOf("#verdict"), /all eleven programs/);
await browser.close();
