// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the game Break Raft with the keyboard, through its URL, with animations, and with the accessibility checker
// axe-core.
import assert from "node:assert/strict";
import axe from "axe-core";
import { browser, given, has, move, open, page, press, settled, textOf } from "./player.mjs";

async function followsLessonByKeyboard() {
  await open();
  for (let keys = 0; keys < 900 && await has(".wanted"); ++keys)
    await page.keyboard.press(await has(".wanted:focus") ? "Enter" : "Tab");
  assert(await has("#verdict:focus"));
}

async function keepsPositionInAddress() {
  await open("#level=1");
  for (const command of ["campaign 1", "lose 1 2"]) await move(command);
  await press("[data-do=undo]");
  await page.reload();
  await settled();
  assert.match(await textOf("#flight"), /in flight: 2/);
  await page.goBack();
  await page.waitForFunction(() => document.body.innerText.includes("in flight: 1"));
}

async function keepsDuplicateSelectedAndWinInView() {
  await open("#level=2&script=nodes 5;campaign 1;campaign 2");
  await press('.message[data-with="2 3"]');
  await press("#actions [data-with$=twice]");
  assert.match(await textOf("#actions"), /n2→n3/);
  await move("stabilize");
  for (const part of ["#board", "#verdict h2"])
    assert(await (await page.$(part)).isIntersectingViewport({ threshold: 0.99 }), part);
}

async function refusesBadAddresses() {
  for (const [fragment, message] of [
    ["level=1&script=<img src=x>", /<img src=x>/],
    [`level=1&script=${"back;".repeat(20000)}`, /too long/],
    [`level=1&script=${"back;".repeat(61)}`, /at most 60/],
    ["level=1&script=%ff%00%&at=-1", /not ASCII/],
    ["level=constructor", /no level/],
  ]) {
    await open(`#${fragment}`);
    assert.match(await textOf("#trouble"), message);
    assert(!await has("img"));
    await move("campaign 1");
    assert(await has("#trouble[hidden]"));
  }
}

const findings = [];

async function audit(fragment, ...buttons) {
  await open(fragment);
  for (const selector of [...buttons, "#editor summary"]) await press(selector);
  await page.evaluate(axe.source);
  for (const [width, value] of [[1280, "light"], [390, "dark"]]) {
    await page.setViewport({ width, height: 844, hasTouch: true });
    await page.emulateMediaFeatures([{ name: "prefers-color-scheme", value }]);
    const { violations } = await page.evaluate(() => window.axe.run({ resultTypes: ["violations"] }));
    findings.push(...violations.map(({ id, nodes }) => `${fragment} ${value} ${id}: ${nodes[0].html}`));
    assert.equal(await page.evaluate("document.documentElement.scrollWidth"), width);
  }
}

async function movesMessages() {
  await page.emulateMediaFeatures([{ name: "prefers-reduced-motion", value: "no-preference" }]);
  await open(`#level=1&script=${given.attacks[1].slice(0, -1).join(";")}`);
  await Promise.all([page.waitForSelector(".message.leaving"), move("stabilize")]);
  await page.waitForSelector("#verdict", { visible: true });
}

async function worksWithoutHints() {
  await open("#level=1");
  await press("[data-do=hint]");
  assert.match(await textOf("#mission"), /Hint 1:/);
  await page.setCacheEnabled(false);
  await page.setRequestInterception(true);
  page.on("request", (request) => (request.url().includes("3j-hints") ? request.respond({ status: 404 }) : request.continue()));
  await open("#level=1");
  assert(await has(".node") && !await has("[data-do=hint]"));
}

await followsLessonByKeyboard();
await keepsPositionInAddress();
await keepsDuplicateSelectedAndWinInView();
await refusesBadAddresses();
await audit("#level=0&script=campaign 1;campaign 3");
await audit("#level=9");
await audit(`#level=2&script=${given.attacks[2].join(";")}&at=4`);
await audit(`#level=4&script=${given.attacks[4].join(";")}&at=6`);
await audit(`#level=7&script=${given.attacks[7].join(";")}&lang=zh`);
await audit(`#level=8&script=${given.attacks[8].join(";")}&at=9`);
await audit(`#level=8&script=${given.attacks[8].join(";")}&at=6`, '.message[data-with^="1 2"]', "[data-do=hint]");
await movesMessages();
await worksWithoutHints();
await browser.close();
assert.deepEqual(findings, []);
