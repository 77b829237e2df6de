// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Creates buttons and icons, and keeps the keyboard focus when buttons are redrawn. On a click, play.js runs the action
// that the button's `data-do` names, with `data-with` as the argument.
import { byId, html, svg } from "./dom.js";
import { say } from "./words.js";

/** Draws an icon from an SVG path whose coordinates lie in a square of 24 by 24 units.
 * @type {(path: string, name?: string) => Element} */
export const iconOf = (path, name = "") =>
  svg("svg", { class: `icon ${name}`, viewBox: "0 0 24 24", "aria-hidden": true }, svg("path", { d: path }));

/** @type {(action: string, value: string | number, look: string, ...children: (Node | string)[]) => HTMLButtonElement} */
export const button = (action, value, look, ...children) =>
  /** @type {HTMLButtonElement} */ (html("button", { "data-do": action, "data-with": value, class: look }, ...children));

/** Calls `draw`, which replaces the buttons, and then restores the keyboard focus: to the new button with the same
 * title or action, or to a neighbour.
 * @param {() => void} draw */
export function keepingFocus(draw) {
  const focused = document.activeElement;
  const holderId = focused?.parentElement?.closest("[id]")?.id ?? "";
  draw();
  if (!(focused instanceof HTMLElement) || focused.isConnected || document.activeElement !== document.body) return;
  const holder = document.getElementById(holderId); // it may have been replaced too
  const near = [...holder?.querySelectorAll("button") ?? []].filter((each) => !each.disabled);
  const alike = near.filter(({ dataset }) => dataset.do === focused.dataset.do);
  const sameTitle = near.find(({ title }) => title !== "" && title === focused.title);
  const heir = sameTitle ?? alike.find(({ dataset }) => dataset.with === focused.dataset.with) ?? alike[0] ?? near[0];
  (heir ?? [...byId("stage").querySelectorAll("button")].find((each) => !each.disabled))?.focus({ preventScroll: true });
}

/** Copies the text, and says so on the button. @type {(text: string, pressed: HTMLElement) => Promise<void>} */
export async function copy(text, pressed) {
  try {
    await navigator.clipboard.writeText(text);
  } catch { // A room is served over plain HTTP, where the clipboard API is missing. Fall back on execCommand.
    const field = /** @type {HTMLTextAreaElement} */ (html("textarea", { readonly: "" }, text));
    const hadFocus = document.activeElement === pressed;
    pressed.after(field);
    field.select();
    if (!document.execCommand("copy")) throw new Error(say("trouble.copy"));
    field.remove();
    if (hadFocus) pressed.focus();
  }
  const note = html("span", { role: "status" }, ` ✓ ${say("script.copied")}`);
  pressed.append(note);
  setTimeout(() => note.remove(), 1500);
}
