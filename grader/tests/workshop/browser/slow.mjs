// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Plays the scheduler game on a bad network, and prints what happened as JSON.
// Usage: node slow.mjs CHROMIUM URL
import { browser } from "./launch.mjs";

const url = process.argv[3];
const firstMove = "[data-do=move]:enabled";
const freshPage = async () => (await browser.createBrowserContext()).newPage();

async function secondsUntilPlayable(page) {
  await page.goto("about:blank");
  const start = performance.now();
  await page.goto(url, { waitUntil: "domcontentloaded" });
  await page.waitForSelector(firstMove, { visible: true, timeout: 60_000 });
  return (performance.now() - start) / 1000;
}

/** Drops the request for one file. Returns the page's error message, if its button then restores the game. */
async function recoverFromLossOf(file) {
  const page = await freshPage();
  let isLost = false;
  await page.setRequestInterception(true);
  page.on("request", (request) => {
    if (isLost || !request.url().endsWith(`/${file}`)) return request.continue();
    isLost = true;
    return request.abort();
  });
  await page.goto(url);
  const said = await (await page.waitForSelector("#loading-failed")).evaluate((banner) => banner.textContent);
  await Promise.all([page.waitForNavigation(), page.click("#loading-failed button")]);
  await page.waitForSelector(firstMove, { visible: true });
  return await page.$("#loading-failed") ? "" : said;
}

const phone = await freshPage();
await phone.emulateNetworkConditions({ download: 250_000 / 8, upload: 250_000 / 8, latency: 300 });
const result = { first_s: await secondsUntilPlayable(phone), second_s: await secondsUntilPlayable(phone), losses: [] };
for (const file of ["main.js", "store.js", "stage.css", "graphs.json", "en.json"])
  result.losses.push(await recoverFromLossOf(file));
console.log(JSON.stringify(result));
await browser.close();
