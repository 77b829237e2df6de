// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Minimal declarations of the modules that the site's scripts import. They let ./test type-check the scripts without
// installing VitePress.
declare module "*.css";
declare module "mermaid";
declare module "node:process";
declare module "vitepress";
declare module "vitepress/theme-without-fonts";
declare module "vue";

type MarkdownRule = (tokens: { info: string; content: string }[], at: number, ...rest: unknown[]) => string;

interface MarkdownIt {
  renderer: { rules: Record<string, MarkdownRule> };
  utils: { escapeHtml(text: string): string };
}
