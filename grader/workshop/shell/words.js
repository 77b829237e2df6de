// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The page's sentences. A static site has no server to translate them, so the browser picks the language.

/** Fetches a JSON file. A missing file counts as an empty object, because a handout may leave out the hints.
 * @param {string} file */
export async function loadJson(file) {
  const response = await fetch(file);
  if (response.status === 429 || response.status >= 500) throw new Error(`${file}: ${response.status}`);
  return response.ok ? response.json() : {};
}

/** By language. @type {Record<string, Record<string, string>>} */
const sentences = {};
/** By language and level. @type {Record<string, Record<string, string[]>>} */
let hints = {};

/** @param {string} tag */
async function loadLanguage(tag) {
  const [shared, own] = await Promise.all([`shell.${tag}.json`, `${tag}.json`].map(loadJson));
  sentences[tag] = { ...shared, ...own };
}

/** @param {string} hintsFile */
export async function loadWords(hintsFile) {
  [hints] = await Promise.all([loadJson(hintsFile), loadLanguage("en"), loadLanguage("zh")]);
}

export const language = () => document.documentElement.lang;

/** @type {(id: string, ...values: unknown[]) => string} */
export function say(id, ...values) {
  const sentence = sentences[language()]?.[id] ?? id;
  return sentence.replace(/\{(\d)\}/g, (_, at) => String(values[at]));
}

/** @type {(level: string) => string[]} */
export const hintsOf = (level) => hints[language()]?.[level] ?? [];
