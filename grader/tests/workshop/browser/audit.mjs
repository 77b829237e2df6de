// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks the accessibility and layout of pages, at the screen sizes of a projector and a phone, in the light and the
// dark theme. Saves a screenshot of each combination in the current folder.
// Usage: node audit.mjs CHROMIUM < [{name, url, click, taps, text, visible, once}]. Prints a line for each finding.
import { readFileSync } from "node:fs";
import axe from "axe-core";
import { browser } from "./launch.mjs";

const screens = { projector: { width: 1920, height: 1080 }, phone: { width: 390, height: 844 } };
const page = await browser.newPage();
page.on("pageerror", (error) => console.log(page.url(), error.message));

// Runs in the page.
async function findings(visible) {
  const { violations } = await window.axe.run({ resultTypes: ["violations"] });
  const found = violations.map(({ id, impact, nodes }) => `${impact} ${id}: ${nodes[0].html}`);
  if (document.documentElement.scrollWidth > innerWidth) found.push("the page is wider than the screen");
  const box = visible && document.querySelector(visible).getBoundingClientRect();
  if (box && (box.top < 0 || box.bottom > innerHeight + 1)) found.push(`${visible} is out of view`);
  return found;
}

for (const { name, url, click, taps = [], text = "Patina", visible, once } of JSON.parse(readFileSync(0))) {
  for (const screen of once ? ["projector"] : Object.keys(screens)) {
    await page.setViewport(screens[screen]);
    if (taps.length > 0) await page.goto("about:blank");  // the taps need a fresh page on each screen
    await page.goto(url);
    if (click && screen === "projector") await page.locator(click).click();
    for (const target of taps) await page.locator(target).click();
    await page.waitForFunction((wanted) => document.body.innerText.includes(wanted), { polling: 200 }, text);
    if (!(await page.evaluate("'axe' in window"))) await page.evaluate(axe.source);
    for (const value of once ? ["light"] : ["light", "dark"]) {
      await page.emulateMediaFeatures([{ name: "prefers-color-scheme", value }, { name: "prefers-reduced-motion", value: "reduce" }]);
      await page.screenshot({ path: `${name}-${screen}-${value}.png`, optimizeForSpeed: true });
      for (const finding of await page.evaluate(findings, visible)) console.log(name, screen, value, finding);
    }
    // Clear the saved game. Otherwise, at the next screen size, the game would resume where the taps ended.
    if (taps.length > 0) await page.evaluate(() => localStorage.clear());
  }
}
await browser.close();
