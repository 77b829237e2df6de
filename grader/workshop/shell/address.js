// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Encodes a position in the page's URL, such as #level=1&script=campaign+1;stabilize&at=1. `at` is the number of
// commands that are played. Without `at`, all commands are played. Nothing here needs a browser.
import { scriptOf } from "./game.js";

/** @import {Position} from "./game.js" */
/** The fields of setup.json that say where the game is served.
 * @typedef {{native?: boolean, course?: string, address?: string}} Place */
/** @typedef {{href: string, hostname: string}} Page */

/** @param {Position} position */
export function addressOf({ level, commands, at }) {
  const fields = new URLSearchParams({ level });
  if (commands.length > 0) fields.set("script", scriptOf(commands));
  if (at < commands.length) fields.set("at", String(at));
  return `#${fields}`.replaceAll("%3B", ";");
}

/** @type {(address: string) => {level?: string, script?: string, at: number, lang?: string}} */
export function fieldsOf(address) {
  const { level, script, at, lang } = Object.fromEntries(new URLSearchParams(address.slice(1)));
  return { level, script, at: /^\d+$/.test(at) ? Number(at) : Infinity, lang };
}

/** Is this page part of the course's site? It may not be, because a room can serve a copy of just the game's folder.
 * @type {(place: Place, page: Page) => boolean} */
const isOnSite = ({ course, address }, page) =>
  course !== undefined && page.href.startsWith(new URL(course === "/" && address ? address : course, page.href).href);

/** Returns a URL at which other people can open this game, if there is one. The local address of a room or a laptop
 * does not count, because it does not work outside that network.
 * @type {(place: Place, page: Page) => string | undefined} */
export function publicAddressOf(place, page) {
  if (place.native) return undefined;
  const isLocal = /^[\d.]+$|^[^.]*$|\.(local|localhost|lan|home|internal|arpa)$/.test(page.hostname);
  return place.address ?? (isOnSite(place, page) || !isLocal ? page.href : undefined);
}

/** The course's home page, if it can be reached from here. @type {(place: Place, page: Page) => string | undefined} */
export function courseOf(place, page) {
  if (isOnSite(place, page)) return place.course;
  return place.address && new URL("..", place.address).href;
}
