// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Opens the stepper at a failure. Prints the verdict, the current line of each thread, and whether Undo goes back to
// the state before the failure.
import assert from "node:assert/strict";
import axe from "axe-core";
import { browser, has, open, page, press, textOf } from "./player.mjs";

await open();
assert(await has("#trouble[hidden]"), await textOf("#trouble"));
const verdict = await textOf("#verdict");
const marked = await page.$$eval(".thread:has(.code [aria-current=step]) .frames [aria-current=true]",
  (frames) => frames.map(({ title }) => title));
await page.evaluate(axe.source);
const { violations } = await page.evaluate(() => window.axe.run("#stage, #verdict, #mission", { resultTypes: ["violations"] }));
assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`), []);
await press("[data-do=undo]");
const isGoneAfterUndo = await has("#verdict[hidden]");
await press("#threads button:is([data-do=line], [data-do=move])");
assert(await has("#trouble[hidden]"), await textOf("#trouble"));
console.log(JSON.stringify({ verdict, marked, isGoneAfterUndo }));
await browser.close();
