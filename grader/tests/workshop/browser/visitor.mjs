// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A visitor with a mouse and a keyboard, in a tab of its own.
import { browser } from "./launch.mjs";

export class Visitor {
  /** Opens the URL with empty storage, and waits for the element `ready`. */
  static async open(url, ready = "main", { width = 1366, height = 768, language = "en" } = {}) {
    const page = await (await browser.createBrowserContext()).newPage();
    page.on("pageerror", (error) => console.log(url, error.message));
    await page.setViewport({ width, height });
    await page.setExtraHTTPHeaders({ "Accept-Language": language });
    await page.emulateMediaFeatures([{ name: "prefers-reduced-motion", value: "reduce" }]);
    const visitor = Object.assign(new Visitor(), { page, ready });
    await page.goto(url);
    await visitor.settle();
    return visitor;
  }

  async settle() {
    await this.page.waitForSelector(this.ready, { visible: true });
    await this.page.waitForFunction(() => !document.querySelector("[aria-busy=true]"));
  }

  /** A step is a selector to click, {fill, text}, {key}, {address: a fragment}, or {until: a text to wait for}. */
  async take(...steps) {
    for (const step of steps) {
      if (step.fill) await this.page.locator(step.fill).fill(step.text);
      else if (step.key) await this.page.keyboard.press(step.key);
      else if (step.address) await this.page.goto(new URL(step.address, this.page.url()).href);
      else if (step.until) await this.page.waitForFunction((text) => document.body.innerText.includes(text), {}, step.until);
      else await this.page.locator(step).click();
      await this.settle();
    }
  }

  async reload() {
    await this.page.reload();
    await this.settle();
  }

  /** The visible text of the elements, or the value of those that are fields. */
  read(selector) {
    return this.page.$$eval(selector, (parts) =>
      parts.filter((part) => part.checkVisibility()).map((part) => (part.matches("input, select") ? part.value : part.innerText)).join("\n"));
  }

  close() {
    return this.page.browserContext().close();
  }
}
