// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Visits a page, and prints as JSON the list of what it has read.
// Usage: node visit.mjs CHROMIUM < {url, ready, screen, steps, server}. `server` is a command that serves the page, if
// none does yet. Besides the steps of visitor.mjs, there are {read: selector}, {evaluate: expression}, {reload: true},
// {print: selector}, which reads while the page is printed, and {server: command}, which replaces the server.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { browser } from "./launch.mjs";
import { Visitor } from "./visitor.mjs";

let running;
process.on("exit", () => running?.kill());

async function serve([program, ...words]) {
  if (running?.kill()) await once(running, "exit");
  running = spawn(program, words, { stdio: ["ignore", "pipe", "inherit"] });
  for await (const text of running.stdout.iterator({ destroyOnReturn: false })) if (text.includes("127.0.0.1")) break;
}

const { url, ready, screen, steps, server } = JSON.parse(readFileSync(0));
if (server) await serve(server);
const visitor = await Visitor.open(url, ready, screen);
const { page } = visitor;

async function readInPrint(selector) {
  await page.evaluate((wanted) => addEventListener("beforeprint", () => {
    window.printed = [...document.querySelectorAll(wanted)].map((part) => part.textContent).join("\n");
  }), selector);
  await page.pdf({ path: "printed.pdf" });
  return page.evaluate("printed");
}

const read = [];
for (const step of steps) {
  if (step.read) read.push(await visitor.read(step.read));
  else if (step.evaluate) read.push(await page.evaluate(step.evaluate));
  else if (step.print) read.push(await readInPrint(step.print));
  else if (step.reload) await visitor.reload();
  else if (step.server) await serve(step.server);
  else await visitor.take(step);
}
console.log(JSON.stringify(read));
running?.kill();
await browser.close();
