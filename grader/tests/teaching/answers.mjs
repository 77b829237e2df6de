// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// node answers.mjs CHROMIUM URL PDF: opens a page of answers, prints it to PDF, and describes as JSON what it shows.
import { browser } from "./launch.mjs";

// Runs in the page. Returns each learner's HTML answer as text, with the styles and spans that it is shown in.
function answersShown() {
  const textOf = (node) => {
    if (node instanceof Text) return node.data;
    const children = node instanceof HTMLSlotElement ? node.assignedNodes() : node.childNodes;
    const text = [...children].map(textOf).join("");
    if (!text || !(node instanceof Element) || node instanceof HTMLSlotElement) return text;
    if (!node.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return "";
    const style = getComputedStyle(node);
    const isBold = Number(style.fontWeight) > Number(getComputedStyle(node.parentElement ?? document.body).fontWeight);
    const names = [style.textDecorationLine !== "none" && style.textDecorationLine, isBold && "bold",
      style.verticalAlign.startsWith("su") && style.verticalAlign, node.rowSpan > 1 && `${node.rowSpan} rows`,
      node.colSpan > 1 && `${node.colSpan} columns`];
    return names.filter(Boolean).reduce((inner, name) => `{${name}:${inner}}`, text);
  };
  return Object.fromEntries([...document.querySelectorAll(".html")].map((host) => [
    host.closest("article").querySelector("h2").textContent, textOf(host.shadowRoot).replace(/\s+/g, " ").trim()]));
}

// Runs in the page. Lists the answers that are wider than their card.
function tooWide() {
  return [...document.querySelectorAll(".typed, .html")].filter((one) => one.scrollWidth > one.clientWidth + 1)
    .map((one) => `too wide: ${one.closest("article")?.querySelector("h2").textContent}`);
}

const page = await browser.newPage();
const requests = [];
const troubles = [];
page.on("request", (request) => requests.push(request.url()));
page.on("pageerror", (error) => troubles.push(String(error)));
page.on("console", (message) => message.type() === "error" && troubles.push(message.text()));
await page.setViewport({ width: 1280, height: 900 });
await page.goto(process.argv[3]);
await page.screenshot({ path: "answers.png" });
const isTargetInView = await page.$eval(":target h2", (heading) => {
  const { top } = heading.getBoundingClientRect();
  return top >= 0 && top < innerHeight;
});
const margin = { left: "1cm", right: "1cm", top: "1cm", bottom: "1cm" };
await page.pdf({ path: process.argv[4], format: "a4", margin });
await page.emulateMediaType("print");
await page.setViewport({ width: 718, height: 900 });  // A4 without its margins
troubles.push(...await page.evaluate(tooWide));
console.log(JSON.stringify({ answers: await page.evaluate(answersShown), requests, troubles, isTargetInView }));
await browser.close();
