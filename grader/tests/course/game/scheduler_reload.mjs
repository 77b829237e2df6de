// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Gives the stepper a URL that belongs to another test. After a reload, the stepper has to show the test that it serves
// now. If the same URL is opened as a link, it has to show an error.
import assert from "node:assert/strict";
import { browser, has, open, page, settled, textOf } from "./player.mjs";

const otherTest = "#level=2b.01&script=1:weak:ab";
await open();
await page.evaluate((address) => history.replaceState({ opening: "2b.01 1:weak:" }, "", address), otherTest);
await page.reload();
await settled();
assert(await has("#trouble[hidden]"), await textOf("#trouble"));
assert.match(await textOf("#mission"), /2a\.01/);
await open(otherTest);
assert.match(await textOf("#trouble"), /no level or test/);
await browser.close();
