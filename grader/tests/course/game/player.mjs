// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A player in a real browser. The scripts beside this one read {browser, url, ...} from their standard input.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import puppeteer from "puppeteer-core";

export const given = JSON.parse(readFileSync(0));
const isFirefox = given.browser.includes("firefox");

export const browser = await puppeteer.launch(isFirefox ? {
  browser: "firefox",
  executablePath: given.browser,
  extraPrefsFirefox: { "network.dns.disabled": true, "network.proxy.type": 0, "ui.prefersReducedMotion": 1 },
} : {
  executablePath: given.browser,
  args: ["--no-sandbox", "--disable-gpu", "--no-proxy-server", "--disable-component-update",
    "--force-prefers-reduced-motion", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
});
export const page = await browser.newPage();
page.on("pageerror", assert.ifError);
// Chromium gets the screen of a phone, and Firefox the screen of a laptop.
await page.setViewport(isFirefox ? { width: 1366, height: 768 } : { width: 390, height: 664, hasTouch: true });

export const settled = () => page.waitForFunction(() => document.querySelector("#game[aria-busy=false]") !== null);
export const textOf = (selector) => page.evaluate((wanted) => document.querySelector(wanted).textContent, selector);
export const has = (selector) => page.evaluate((wanted) => document.querySelector(wanted) !== null, selector);

/** Opens the game as a new player, who has no stored wins or positions. */
export async function open(fragment = "") {
  if (page.url() !== "about:blank") await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank");
  await page.goto(given.url + fragment);
  await settled();
}

export async function press(selector) {
  const [x, y] = await page.evaluate((wanted) => {
    const target = document.querySelector(wanted);
    if (!target) throw new Error(`there is no ${wanted} at ${location.hash}`);
    target.scrollIntoView({ block: "center" });
    const box = target.getBoundingClientRect();
    return [box.x + box.width / 2, box.y + box.height / 2];
  }, selector);
  await (isFirefox ? page.mouse.click(x, y) : page.touchscreen.tap(x, y));
  await settled();
}

/** Makes the move with the controls of the playing area, and not with the list of messages below that area. */
export async function move(command) {
  const [verb, node, receiver] = command.split(" ");
  const control = `#play [data-do=move]${verb === "propose" ? `[data-with^="propose ${node}"]` : `[data-with="${command}"]`}`;
  if (verb === "deliver" || verb === "lose") {
    if (!await has(control)) await press(`#board [data-do=select][data-with^="${node} ${receiver}"]`);
    if (!await has(control)) await press(`#queue [data-with="${command.replace(/^\w+ | twice$/g, "")}"]`);
  } else if (!await has(control)) {
    await press(verb === "back" ? ".node.away" : `.node[data-with="${node}"]`);
  }
  await press(control);
}
