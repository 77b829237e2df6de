// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/class/markdown.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <optional>

namespace grader {
namespace {

constexpr std::size_t indent_max = 16;
// The longest span, such as `code` or **bold**. The limit bounds the search for a closing mark, so
// that reading a text takes linear time.
constexpr std::size_t span_bytes_max = 600;

struct InlineSpan {
  std::string html;
  std::size_t size = 0;  // the length of its Markdown source
};

bool is_word_byte(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return byte >= 0x80 || std::isalnum(byte) != 0;
}

// Chinese and Japanese have no spaces between words, so any non-ASCII character may be a boundary.
bool is_outside_ascii(char before, char after) {
  return static_cast<unsigned char>(before) >= 0x80 || static_cast<unsigned char>(after) >= 0x80;
}

std::string html_of_inline(std::string_view text, const PictureMarkup& picture);

std::optional<InlineSpan> code_span(std::string_view rest) {
  const std::string_view ticks = rest.substr(0, rest.find_first_not_of('`'));
  const std::size_t end = rest.find(ticks, ticks.size());
  if (end == std::string_view::npos) return InlineSpan{std::string(ticks), ticks.size()};
  const std::string_view code = rest.substr(ticks.size(), end - ticks.size());
  return InlineSpan{"<code>" + escape_markup(code) + "</code>", end + ticks.size()};
}

// Obsidian writes ![[name|size]], and a document exported as Markdown has ![description][label].
std::optional<InlineSpan> named_picture_span(std::string_view rest, const PictureMarkup& picture) {
  const bool is_wiki_link = rest.starts_with("![[");
  const std::size_t middle = rest.find(']');
  const std::size_t end = rest.find(']', middle + 1);
  if (end == std::string_view::npos || has(rest.substr(0, end), "\n")) return std::nullopt;
  if (is_wiki_link && end == middle + 1) {
    const std::string inside(rest.substr(3, middle - 3));
    const std::size_t bar = std::min(inside.find('|'), inside.size());
    return InlineSpan{picture(inside.substr(0, bar), inside.substr(bar)), end + 1};
  }
  if (rest[middle + 1] != '[') return std::nullopt;
  const std::string label(rest.substr(middle + 2, end - middle - 2));
  return InlineSpan{picture(label, std::string(rest.substr(2, middle - 2))), end + 1};
}

std::optional<InlineSpan> picture_span(std::string_view rest, const PictureMarkup& picture) {
  const std::size_t middle = rest.find(']');
  if (!rest.starts_with("![") || middle == std::string_view::npos) return std::nullopt;
  if (!rest.substr(middle).starts_with("](")) return named_picture_span(rest, picture);
  std::size_t end = rest.find(')', middle);
  // A name may hold one pair of parentheses, as in "figure (1).png".
  if (rest.find('(', middle + 2) < end && end != std::string_view::npos)
    end = rest.find(')', end + 1);
  if (end == std::string_view::npos) return std::nullopt;
  const std::string_view target = rest.substr(middle + 2, end - middle - 2);
  if (target.find_first_of("[\n") != std::string_view::npos) return std::nullopt;
  const std::size_t title = std::min(target.find(" \""), target.size());
  std::string address = without_margins(target.substr(0, title));
  if (address.starts_with('<') && address.ends_with('>'))
    address = address.substr(1, address.size() - 2);
  const std::string description =
      std::string(rest.substr(2, middle - 2)) + std::string(target.substr(title));
  return InlineSpan{picture(address, description), end + 1};
}

// In C++ a star usually means a pointer, so *...* counts as emphasis only around a single word.
std::optional<InlineSpan> emphasis_span(std::string_view rest, const PictureMarkup& picture) {
  const std::string_view mark = rest.substr(0, rest.starts_with("**") ? 2 : 1);
  const std::size_t end = rest.find(mark, mark.size());
  if (end == std::string_view::npos || end == mark.size()) return std::nullopt;
  const std::string_view inside = rest.substr(mark.size(), end - mark.size());
  const std::size_t size = end + mark.size();
  const bool ends_word = size == rest.size() || !is_word_byte(rest[size]) ||
                         (mark.size() == 2 && is_outside_ascii(inside.back(), rest[size]));
  if (!ends_word) return std::nullopt;
  if (inside.front() == ' ' || inside.back() == ' ') return std::nullopt;
  if (mark.size() == 1 && !std::ranges::all_of(inside, is_word_byte)) return std::nullopt;
  const char* const tag = mark.size() == 1 ? "em" : "strong";
  return InlineSpan{fmt::format("<{0}>{1}</{0}>", tag, html_of_inline(inside, picture)), size};
}

std::optional<InlineSpan> span_at(std::string_view text, std::size_t at,
                                  const PictureMarkup& picture) {
  const std::string_view rest = text.substr(at, span_bytes_max);
  const bool begins_word =
      at == 0 || has(" \n(\"", text.substr(at - 1, 1)) ||
      (rest.size() > 2 && rest.starts_with("**") && is_outside_ascii(text[at - 1], rest[2]));
  if (rest[0] == '`') return code_span(rest);
  if (rest[0] == '!') return picture_span(rest, picture);
  if ((rest[0] == '*' || rest[0] == '_') && begins_word) return emphasis_span(rest, picture);
  if (rest[0] == '\\' && rest.size() > 1 && has("*_`<>|#", rest.substr(1, 1)))
    return InlineSpan{escape_markup(rest.substr(1, 1)), 2};
  return std::nullopt;
}

std::string html_of_inline(std::string_view text, const PictureMarkup& picture) {
  std::string html;
  std::size_t plain = 0;  // the start of the text that has not been added to `html` yet
  for (std::size_t at = 0; (at = text.find_first_of("`!*_\\", at)) != std::string_view::npos;) {
    if (const std::optional<InlineSpan> span = span_at(text, at, picture)) {
      html += escape_markup(text.substr(plain, at - plain)) + span->html;
      plain = at += span->size;
    } else {
      ++at;
    }
  }
  return html + escape_markup(text.substr(plain));
}

std::string html_of_table_row(const std::string& line, const char* tag,
                              const PictureMarkup& picture) {
  std::vector<std::string> cells;
  bool is_code = false;
  for (const char c : line) {
    is_code = is_code != (c == '`');
    if (c == '|' && !is_code && (cells.empty() || !cells.back().ends_with('\\')))
      cells.emplace_back();
    else
      cells.back() += c;
  }
  if (cells.back().empty()) cells.pop_back();
  std::string html = "<tr>";
  for (const std::string& cell : cells)
    html += fmt::format("<{0}>{1}</{0}>", tag, html_of_inline(without_margins(cell), picture));
  return html + "</tr>";
}

std::string html_of_table(const std::string& text, const PictureMarkup& picture) {
  std::string rows;
  std::size_t number = 0;  // only the second line can be the rule below the headings
  for (const std::string& line : lines_of(text))
    if (++number != 2 || !has(line, "--") || line.find_first_not_of("|-: ") != std::string::npos)
      rows += html_of_table_row(line, rows.empty() ? "th" : "td", picture);
  return R"(<div class="wide" tabindex="0"><table>)" + rows + "</table></div>";
}

std::string html_of_block(const MarkdownBlock& block, const PictureMarkup& picture) {
  using Kind = MarkdownBlock::Kind;
  if (block.kind == Kind::rule) return "<hr>";
  if (block.kind == Kind::code) return "<pre>" + escape_markup(block.text) + "</pre>";
  if (block.kind == Kind::table) return html_of_table(block.text, picture);
  const std::string words = html_of_inline(block.text, picture);
  if (block.kind == Kind::heading) return "<h3>" + words + "</h3>";
  if (block.kind == Kind::quote) return "<blockquote>" + words + "</blockquote>";
  const std::string indented = block.indent > 1 ? " indented" : "";
  if (block.kind == Kind::paragraph)
    return (indented.empty() ? "<p>" : R"(<p class="indented">)") + words + "</p>";
  // An item keeps the number that was typed, because it may be the number of a question.
  return fmt::format(R"(<p class="item{}"><span>{}</span> <span>{}</span></p>)", indented,
                     block.marker.size() == 1 ? "&bull;" : block.marker, words);
}

}  // namespace

std::string html_of_blocks(const std::vector<MarkdownBlock>& blocks, const PictureMarkup& picture) {
  std::string html;
  for (const MarkdownBlock& block : blocks) {
    std::string markup = html_of_block(block, picture);
    for (std::size_t indent = 4; indent <= std::min(block.indent, indent_max); indent += 2)
      markup = R"(<div class="indented">)" + markup + "</div>";
    html += markup + "\n";
  }
  return html;
}

}  // namespace grader
