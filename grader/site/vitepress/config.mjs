// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

/// <reference path="./modules.d.ts" />

import { env } from "node:process";
import { accessibleTheme } from "./accessible_theme.mjs";
import { search } from "./search.mjs";

const { base, nav, sidebar } = JSON.parse(env.PATINA_SITE);

// In GitHub Actions, the environment names the repository. The published site then gets a link to that repository.
if (env.GITHUB_REPOSITORY) nav.push({ text: "Clone", link: `${env.GITHUB_SERVER_URL}/${env.GITHUB_REPOSITORY}` });

const codeColours = { light: "github-light-high-contrast", dark: "github-dark-high-contrast" };

/**
 * Turns a heading into an anchor as GitHub does, because the links in the Markdown pages use GitHub's anchors.
 * @param {string} heading
 */
function slugify(heading) {
  return heading.trim().toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-");
}

/** @param {MarkdownIt} markdown */
function config(markdown) {
  const { rules } = markdown.renderer;
  const { escapeHtml } = markdown.utils;
  const { fence } = rules;
  // Vue treats {{ }} as a template expression, but C++ code contains such braces too. v-pre turns that off.
  rules.code_inline = (tokens, at) => `<code v-pre>${escapeHtml(tokens[at].content)}</code>`;
  rules.code_block = fence;
  rules.fence = (tokens, at, ...rest) =>
    tokens[at].info === "mermaid"
      ? `<Diagram source="${encodeURIComponent(tokens[at].content)}" />`
      : fence(tokens, at, ...rest);
}

export default {
  base,
  title: "Patina",
  description: "A C++20 course in which you build a small TiKV",
  head: [["link", { rel: "icon", href: "data:," }]],
  ignoreDeadLinks: "localhostLinks",
  metaChunk: true,
  markdown: { theme: codeColours, anchor: { slugify }, attrs: { disable: true }, config },
  themeConfig: { nav, sidebar, outline: [2, 3], search },
  vite: { plugins: [accessibleTheme], build: { chunkSizeWarningLimit: 2000 } },
};
