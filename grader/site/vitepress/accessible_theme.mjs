// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A plugin for Vite that corrects the markup of VitePress' default theme for screen readers. The theme nests controls
// inside controls, and its search box has no name. After an upgrade of VitePress, delete the corrections that it no
// longer needs: the build fails if one does not match.

/** @type {Record<string, [RegExp, string][]>} */
const corrections = {
  // The button's name is then its visible text, with the shortcut. A phone shows no text, and falls back on the title.
  "VPNavBarSearchButton.vue": [[/:aria-label=/, ":title="]],
  "VPSidebarItem.vue": [
    [/class="caret"[^>]*>/, 'class="caret">'],
    [/:role="itemRole"/, '$& :aria-expanded="item.items && !collapsed"'],
  ],
  "VPLocalSearchBox.vue": [
    [/role="button"[^>]*(class="VPLocalSearchBox")/, 'role="dialog" :aria-label="buttonText" $1'],
    [/aria-labelledby="localsearch-label"/, ':aria-label="buttonText"'],
    [/:aria-labelledby="[^"]*"/, 'aria-label="Results"'],
    [/(:id="'localsearch-item-'[^>]*)>\s*<a/, 'role="none"><a $1'],
    [/<kbd :aria-label/g, '<kbd role="img" :aria-label'],
  ],
};

/**
 * @param {string} code
 * @param {string} path
 */
function transform(code, path) {
  const name = path.slice(path.lastIndexOf("/") + 1);
  return corrections[name]?.reduce((text, [pattern, replacement]) => {
    if (text.search(pattern) < 0) throw new Error(`${name} no longer has ${pattern}. Update accessible_theme.mjs.`);
    return text.replace(pattern, replacement);
  }, code);
}

export const accessibleTheme = { name: "accessible-theme", enforce: "pre", transform };
