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
 * Pages for contributors come after those for learners, hosts, teachers and operators.
 * @param {string} address
 */
function boostDocument(address) {
  return /\/(decisions\/|grader\/|CONTRIBUTING|CHANGELOG|architecture|refuse)/.test(address) ? 0.1 : 1;
}

/**
 * A word as short as the T of `Arc<T>` would be the beginning of too many others.
 * @param {string} word
 */
function prefix(word) {
  return word.length > 1 || /\p{Script=Han}/u.test(word);
}

/**
 * Only a long word may have a typo. Otherwise a search for ABA would also find ABD.
 * @param {string} word
 */
function fuzzy(word) {
  return word.length > 4 ? 0.2 : false;
}

export const search = {
  provider: "local",
  options: { miniSearch: { options: { tokenize }, searchOptions: { boostDocument, prefix, fuzzy } } },
};
