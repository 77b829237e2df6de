// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Converts the subset of Markdown that written answers may use to HTML (docs/decisions/0081).
//
// Interface:
//   markdown_blocks(text)           splits the text into blocks: headings, paragraphs, list items,
//                                   quotes, code, tables and horizontal rules
//   html_of_blocks(blocks, picture) the blocks as HTML. Inside a block it renders `code`, **bold**,
//                                   *emphasis* around a single word, and pictures
//
// Invariant: everything else, including HTML and links, is shown as the text that was typed, so
// Box<T> and *this survive. The only markup from outside this module is what `picture` returns.
// Thread rule: pure.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

namespace grader {

struct MarkdownBlock {
  enum class Kind { heading, paragraph, item, quote, code, table, rule };
  Kind kind = Kind::paragraph;
  std::string text;
  std::string marker = {};  // of an item: "-", "2."
  std::size_t indent = 0;
};

// Gets the address and the description of ![description](address), and returns markup.
using PictureMarkup = std::function<std::string(const std::string&, const std::string&)>;

std::vector<MarkdownBlock> markdown_blocks(const std::string& text);
std::string html_of_blocks(const std::vector<MarkdownBlock>& blocks, const PictureMarkup& picture);

}  // namespace grader
