// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Adds arrow-key navigation and a slider to the page of ./grade show, and scrolls to the failing step. The page also
// works without this script.
const region = /** @type {HTMLElement | null} */ (document.querySelector(".scroll"));
const scrub = /** @type {HTMLElement | null} */ (document.querySelector(".scrub"));
const slider = scrub?.querySelector("input");
const rows = [...(region?.querySelector("tbody")?.rows ?? [])];
const broken = rows.findIndex((row) => row.id === "broken");

/** Marks a row, and shows each lane's state at that moment. @param {number} at */
function mark(at) {
  if (!scrub || !slider || !rows[at]) return;
  rows.forEach((row, i) => row.classList.toggle("now", i === at));
  const past = rows.slice(0, at + 1).reverse();
  scrub.querySelectorAll("dd").forEach((state, lane) => {
    state.textContent = past.map((row) => row.cells[lane + 1]?.dataset.lane).find(Boolean) ?? "\u2013";
  });
  const text = rows[at].querySelector(".text")?.textContent ?? "";
  scrub.querySelector("output")?.replaceChildren(text);
  scrub.hidden = false;
  slider.valueAsNumber = at;
  slider.setAttribute("aria-valuetext", text);
}

region?.addEventListener("keydown", (press) => {
  const way = { ArrowDown: 1, ArrowUp: -1 }[press.key];
  if (!way || press.ctrlKey || press.altKey || press.metaKey) return;
  const at = rows.findIndex((row) => row === document.activeElement);
  const next = at < 0 ? rows.at(way > 0 ? 0 : -1) : rows[at + way];
  if (!next) return;
  press.preventDefault();
  next.focus();
});
slider?.addEventListener("input", () => {
  mark(slider.valueAsNumber);
  rows[slider.valueAsNumber].scrollIntoView({ block: "nearest" });
});
rows.forEach((row, i) => row.addEventListener("focus", () => mark(i)));

mark(Math.max(broken, 0));
region?.style.setProperty("--above", `${region.offsetTop + 16}px`);
if (region && broken >= 0) {
  const below = rows[broken].getBoundingClientRect().top - region.getBoundingClientRect().top;
  region.scrollTop += below - region.clientHeight / 2;
  // Inside an iframe, scrollIntoView would also scroll the enclosing page, so it is skipped there.
  if (window === window.top) rows[broken].cells[0].scrollIntoView({ block: "nearest" });
}
