// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reloads the stepper at an address that it wrote for another test, and then opens such an address as a link.
import assert from "node:assert/strict";
import { browser, has, open, page, settled, textOf } from "./player.mjs";

const otherTest = "#level=2b.01&script=1:weak:ab";
await open();
await page.evaluate((address) => history.replaceState("own", "", address), otherTest);
await page.reload();
await settled();
assert(await has("#trouble[hidden]"), await textOf("#trouble"));
assert.match(await textOf("#mission"), /2a\.01/);
await open(otherTest);
assert.match(await textOf("#trouble"), /no level or test/);
await browser.close();
