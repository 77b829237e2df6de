// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Browses the site. Prints the serious accessibility violations that axe-core finds on `given.pages`, the first results
// of a search for each of `given.queries`, and the pages on which a diagram is too wide.
import axe from "axe-core";
import { browser, given, page } from "./player.mjs";

const PHONE = { width: 390, height: 664 };
const LAPTOP = { width: 1366, height: 768 };
const violations = new Set();
const wideDiagrams = [];
const results = {};

async function visit(path) {
  await page.goto(given.url + path, { waitUntil: "load" });
  await page.waitForFunction(() => document.querySelector("#app").__vue_app__ && !document.querySelector(".diagram:empty"));
}

async function audit(place) {
  await page.evaluate(axe.source);
  const found = await page.evaluate(() => window.axe.run({ resultTypes: ["violations"], iframes: false }));
  for (const { id, impact, nodes } of found.violations) {
    if (impact === "serious" || impact === "critical") violations.add(`${place}: ${id}: ${nodes[0].html.slice(0, 200)}`);
  }
}

for (const [viewport, scheme] of [[PHONE, "light"], [LAPTOP, "dark"], [LAPTOP, "light"]]) {
  await page.setViewport(viewport);
  await page.emulateMediaFeatures([{ name: "prefers-color-scheme", value: scheme }]);
  for (const path of given.pages) {
    await visit(path);
    await audit(`${path}, ${viewport.width} px, ${scheme}`);
    const isWide = await page.$$eval(".diagram", (all) => all.some((one) => one.scrollWidth > one.clientWidth));
    if (isWide) wideDiagrams.push(path);
  }
}

for (const query of given.queries) {
  await page.evaluate((text) => sessionStorage.setItem("vitepress:local-search-filter", text), query);
  await visit("index.html");
  await page.click(".DocSearch-Button");
  await page.waitForSelector(".VPLocalSearchBox :is(.result, .no-results)");
  results[query] = await page.$$eval(".VPLocalSearchBox .result", (all) => all.slice(0, 3).map((one) => one.pathname));
}
await audit("the search");
console.log(JSON.stringify({ violations: [...violations], wideDiagrams, results }));
await browser.close();
