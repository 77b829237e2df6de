// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The options of the site's search. VitePress sends the text of these functions to the browser, so each must be
// self-contained.

/**
 * Splits a page or a query into words. `Arc<T>` gives "Arc" and "T", and NOT_IMPLEMENTED stays whole. Chinese has no
 * spaces, so each pair of neighbouring characters counts as a word.
 * @param {string} text
 */
function tokenize(text) {
  const runs = text.replace(/&#?\w+;/g, " ").match(/\p{Script=Han}+|(?:(?!\p{Script=Han})[\p{L}\p{N}_])+/gu) ?? [];
  return runs.flatMap((run) => {
    if (!/\p{Script=Han}/u.test(run)) return [run];
    const characters = [...run];
    return characters.length === 1 ? [run] : characters.slice(1).map((second, at) => characters[at] + second);
  });
}

/**
 * Ranks pages for contributors below the pages for learners, hosts, teachers and operators in the search results.
 * @param {string} address
 */
function boostDocument(address) {
  return /\/(decisions\/|grader\/|CONTRIBUTING|CHANGELOG|architecture|refuse)/.test(address) ? 0.1 : 1;
}

/**
 * Says whether a query word also matches longer words that begin with it. A single letter, such as the T of `Arc<T>`,
 * does not, because it would match too many words. A single Chinese character does.
 * @param {string} word
 */
function prefix(word) {
  return word.length > 1 || /\p{Script=Han}/u.test(word);
}

/**
 * Allows typos only in query words of five or more letters. Otherwise a search for ABA would also find ABD.
 * @param {string} word
 */
function fuzzy(word) {
  return word.length > 4 ? 0.2 : false;
}

export const search = {
  provider: "local",
  options: { miniSearch: { options: { tokenize }, searchOptions: { boostDocument, prefix, fuzzy } } },
};
