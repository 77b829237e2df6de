// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A position in the page's address: #level=1&script=campaign+1;stabilize&at=1. Without `at`, all commands are played.
import { scriptOf } from "./game.js";

/** @import {Position} from "./game.js" */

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
