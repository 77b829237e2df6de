// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Steps through a talk's slides with the space bar on a small projector, and then views them on a phone. Prints a line
// for each finding, and saves a screenshot of each slide with its answer revealed.
// Usage: node deck.mjs CHROMIUM NAME URL [TEXT]. Every slide must show TEXT.
import { browser } from "./launch.mjs";

const [name, url, text = "Patina"] = process.argv.slice(3);
const page = await browser.newPage();
page.on("pageerror", (error) => console.log(error.message));
await page.setViewport({ width: 1366, height: 768 });
await page.goto(url);
await page.waitForFunction((wanted) => document.body.innerText.includes(wanted), {}, text);

// Runs in the page.
function findings(number, wanted) {
  const { scrollWidth, scrollHeight } = document.documentElement;
  return [
    !document.getElementById("place").textContent.startsWith(`${number} /`) && "is not on the screen",
    (scrollWidth > innerWidth || scrollHeight > innerHeight) && `needs ${scrollWidth} by ${scrollHeight} pixels`,
    !document.body.innerText.includes(wanted) && `lacks ${wanted}`,
    document.getElementById("loading-failed") && "has not loaded",
  ].filter(Boolean);
}

const slides = await page.$$("section");
for (let number = 1; number <= slides.length; ++number) {
  if (await page.$(".current .answer")) await page.keyboard.press("Space");
  for (const finding of await page.evaluate(findings, number, text)) console.log("slide", number, finding);
  await page.screenshot({ path: `${name}-${String(number).padStart(2, "0")}.png`, optimizeForSpeed: true });
  await page.keyboard.press("Space");
}
await page.setViewport({ width: 390, height: 844 });
if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) console.log("wider than a phone");
await page.screenshot({ path: `${name}-phone.png`, fullPage: true, optimizeForSpeed: true });
await browser.close();
