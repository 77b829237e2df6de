// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

/// <reference path="./modules.d.ts" />

import { env } from "node:process";
import { accessibleTheme } from "./accessible_theme.mjs";
import { search } from "./search.mjs";

const { base, nav, sidebar } = JSON.parse(env.PATINA_SITE);

// GitHub Actions names the repository, so that the published site says where to get the course.
if (env.GITHUB_REPOSITORY) nav.push({ text: "Clone", link: `${env.GITHUB_SERVER_URL}/${env.GITHUB_REPOSITORY}` });

const codeColours = { light: "github-light-high-contrast", dark: "github-dark-high-contrast" };

/**
 * GitHub's anchors, which the pages' links use.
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
  // Without v-pre, Vue would evaluate the {{ }} of C++.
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
