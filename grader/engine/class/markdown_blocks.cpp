// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/class/markdown.hpp>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t code_indent = 4;

// The marker at the start of the line, such as "##" or "12.", or "" if there is none. A marker is a
// run of `signs`, then one of `ends` if any are given. A space or the line's end must follow.
std::string marker_of(const std::string& line, const char* signs, std::string_view ends = "") {
  std::size_t size = std::min(line.find_first_not_of(signs), line.size());
  if (size == 0 || (!ends.empty() && ends.find(line[size++]) == std::string_view::npos)) return "";
  return size == line.size() || line[size] == ' ' ? line.substr(0, size) : "";
}

// Does the last line look like prose that an editor has wrapped? The next line is then joined to
// it. Short lines, and lines that end like code, keep their line breaks.
bool is_wrapped_prose(const std::string& text) {
  constexpr std::size_t wrapped_line_bytes_min = 60;
  return text.size() - (text.rfind('\n') + 1) >= wrapped_line_bytes_min &&
         !has(";{}", text.substr(text.size() - 1));
}

class BlockReader {
 public:
  std::vector<MarkdownBlock> read(const std::string& text) {
    for (const std::string& line : lines_of(text)) read_line(line);
    return std::move(blocks_);
  }

 private:
  using Kind = MarkdownBlock::Kind;

  [[nodiscard]] bool is_in(Kind kind) const { return is_open_ && blocks_.back().kind == kind; }

  void begin(MarkdownBlock block) {
    is_open_ = block.kind != Kind::heading && block.kind != Kind::rule;
    blocks_.push_back(std::move(block));
  }

  void add_line(Kind kind, const std::string& line) {
    if (!is_in(kind)) return begin({kind, line});
    blocks_.back().text += "\n" + line;
  }

  // Starts a code block at its opening fence, such as ```. Any text after the fence becomes the
  // first line of the code, unless that text is a language's name, such as "cpp".
  void begin_fence(const std::string& words) {
    constexpr std::string_view languages =
        " asm bash c c++ cc cmake console cpp cxx diff go h hpp java json plain plaintext py "
        "python rs rust sh shell text txt ";
    fence_ = words.substr(0, words.find_first_not_of(words[0]));
    is_open_ = false;
    const std::string rest = without_margins(words.substr(fence_.size()));
    const bool is_language = !has(rest, " ") && has(languages, " " + in_lower_case(rest) + " ");
    if (!rest.empty() && !is_language) add_line(Kind::code, rest);
  }

  void read_fenced(const std::string& line, const std::string& words) {
    if (!words.starts_with(fence_) || words.find_first_not_of(fence_[0]) != std::string::npos)
      return add_line(Kind::code, line);
    fence_.clear();
    is_open_ = false;
  }

  void read_line(const std::string& line) {
    const std::size_t start = std::min(line.find_first_not_of(" \t"), line.size());
    const std::string words = without_margins(line.substr(start));
    const std::size_t indent = line.starts_with('\t') ? code_indent : start;
    const bool is_in_list =
        !blocks_.empty() && (blocks_.back().kind == Kind::item || blocks_.back().indent > 0);
    if (!fence_.empty()) return read_fenced(line, words);
    if (words.empty()) {
      is_open_ = false;
    } else if (words.starts_with("~~~") || (words.starts_with("```") && words.rfind("```") < 3)) {
      begin_fence(words);
    } else if (indent >= code_indent && !is_in_list && !is_in(Kind::paragraph)) {
      add_line(Kind::code, line.substr(line.starts_with('\t') ? 1 : code_indent));
    } else {
      read_prose(line, words, indent);
    }
  }

  void read_prose(const std::string& line, const std::string& words, std::size_t indent) {
    const auto after = [&](const std::string& marker) {
      return without_margins(words.substr(marker.size()));
    };
    std::string marker = marker_of(words, "0123456789", ".)");
    if (marker.empty() && marker_of(words, "-*+").size() == 1) marker = words.substr(0, 1);
    if (const std::string signs = marker_of(words, "#"); !signs.empty())
      return begin({Kind::heading, after(signs)});
    if (words.size() >= 3 && words.find_first_not_of("-=*_") == std::string::npos)
      return begin({Kind::rule, ""});
    if (words.starts_with('|')) return add_line(Kind::table, words);
    if (!marker_of(words, ">").empty()) return add_line(Kind::quote, after(">"));
    if (!marker.empty()) return begin({Kind::item, after(marker), marker, indent});
    if (!is_in(Kind::paragraph) && !is_in(Kind::item))
      return begin({Kind::paragraph, words, "", indent});
    std::string& text = blocks_.back().text;
    const std::string& as_typed = is_in(Kind::item) ? words : line;
    text += is_wrapped_prose(text) ? " " + words : "\n" + as_typed;
  }

  std::vector<MarkdownBlock> blocks_;
  std::string fence_;     // the fence that opened the current code block; empty outside code
  bool is_open_ = false;  // may the last block get another line?
};

}  // namespace

std::vector<MarkdownBlock> markdown_blocks(const std::string& text) {
  return BlockReader().read(text);
}

}  // namespace grader
