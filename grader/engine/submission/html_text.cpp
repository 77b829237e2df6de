// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/html_marks.hpp>
#include <grader/engine/submission/html_text.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <cctype>
#include <charconv>
#include <vector>

namespace grader {
namespace {

constexpr std::size_t html_depth_max = 100;  // deeper tags stay as they were typed

constexpr std::string_view block_tags =
    " address article aside blockquote caption center dd details div dl dt figcaption figure "
    "footer h1 h2 h3 h4 h5 h6 header li main nav ol p pre section summary table tr ul ";
constexpr std::string_view inline_tags =
    " a abbr audio b big body canvas cite code colgroup del em font head html i iframe ins kbd "
    "label mark o:p object q s samp small span strike strong sub sup tbody td tfoot th thead tt u "
    "var video ";
constexpr std::string_view empty_tags = " !doctype br col embed hr img input link meta source wbr ";
constexpr std::string_view opaque_tags = " math script style svg title ";  // hold no prose

// "c" for the third item of a list of type "a".
std::string item_number(int number, const std::string& type) {
  constexpr int letters = 26;
  if ((type != "a" && type != "A") || number < 1 || number > letters) return std::to_string(number);
  return {static_cast<char>(type[0] + number - 1)};
}

class HtmlReader {
 public:
  explicit HtmlReader(const std::string& html) : html_(html), lower_(in_lower_case(html)) {}

  std::string read() {
    while (at_ < html_.size()) {
      const auto next = static_cast<unsigned char>(html_[at_ + 1]);
      if (html_.compare(at_, 4, "<!--") == 0)
        read_comment();
      else if (html_[at_] == '<' && (std::isalpha(next) != 0 || next == '/' || next == '!'))
        read_tag();
      else
        read_words_until(html_.find('<', at_ + 1));
    }
    close_down_to(0);
    return printable(text_);
  }

 private:
  struct Element {
    HtmlTag tag;
    std::string closing_mark;
    int next_number = 1;  // of a list's items
  };

  void read_words_until(std::size_t end) {
    const std::string_view words = std::string_view(html_).substr(at_, end - at_);
    at_ += words.size();
    for (const char c : without_entities(words))
      if (c != '\n' || !(text_.empty() || text_.ends_with("\n\n"))) text_ += c;
  }

  // Editors leave comments of their own around pasted text.
  void read_comment() {
    const std::size_t begin = at_ + 4;
    const std::size_t end = html_.find("-->", begin);
    if (end == std::string::npos) return read_words_until(end);
    const std::string words = without_margins(html_.substr(begin, end - begin));
    if (!words.empty() && !words.starts_with('[') && !words.ends_with("Fragment"))
      text_ += say("answer.comment", words);
    at_ = end + 3;
  }

  void read_tag() {
    const std::optional<HtmlTag> tag = tag_at(std::string_view(html_).substr(at_));
    if (!tag) return read_words_until(std::string::npos);
    const bool has_content = tag->is_among(block_tags) || tag->is_among(inline_tags);
    const bool is_too_deep = !tag->is_end && open_.size() >= html_depth_max;
    if (has_content ? is_too_deep : !tag->is_among(empty_tags) && !tag->is_among(opaque_tags))
      return read_words_until(at_ + tag->size);
    at_ += tag->size;
    if (tag->is_end) return close(tag->name);
    if (has_content) open(*tag);
    text_ += mark_of_object(*tag);
    if (tag->is_among(" br hr ")) text_ += '\n';
    if (tag->is_among(opaque_tags)) skip_content(*tag);
  }

  // An element that never ends hides nothing.
  void skip_content(const HtmlTag& tag) {
    const std::size_t end = lower_.find("</" + tag.name, at_);
    if (end == std::string::npos) return read_words_until(end);
    if (tag.name == "style" && changes_meaning(html_.substr(at_, end - at_)))
      text_ += say("answer.style-sheet") + "\n";
    at_ = end;
  }

  void end_line() {
    if (!text_.empty() && !text_.ends_with('\n') && text_.size() != line_marks_end_) text_ += '\n';
  }

  std::string marker_of_item() {
    if (open_.empty() || open_.back().tag.name != "ol") return "- ";
    Element& list = open_.back();
    return item_number(list.next_number++, list.tag.value_of("type")) + ". ";
  }

  void open(const HtmlTag& tag) {
    constexpr std::size_t start_digits_max = 6;
    const bool may_omit_end = tag.is_among(" p li td th tr dd dt ");
    if (may_omit_end && !open_.empty() && open_.back().tag.name == tag.name) close(tag.name);
    const TextMarks marks = marks_around(tag);
    if (tag.is_among(block_tags)) end_line();
    if (tag.name == "li") text_ += marker_of_item();
    text_ += marks.before;
    if (tag.is_among(block_tags)) line_marks_end_ = text_.size();
    open_.push_back({tag, marks.after});
    const std::string start = tag.value_of("start").substr(0, start_digits_max);
    std::from_chars(start.data(), start.data() + start.size(), open_.back().next_number);
  }

  void close(const std::string& name) {
    for (std::size_t depth = open_.size(); depth > 0; --depth)
      if (open_[depth - 1].tag.name == name) return close_down_to(depth - 1);
  }

  void close_down_to(std::size_t depth) {
    for (; open_.size() > depth; open_.pop_back()) {
      const Element& element = open_.back();
      if (!element.closing_mark.empty() && text_.ends_with('\n')) text_.pop_back();
      text_ += element.closing_mark;
      if (element.tag.is_among(" td th ")) text_ += '\t';
      if (element.tag.is_among(block_tags) && !text_.empty() && !text_.ends_with('\n'))
        text_ += '\n';
    }
  }

  const std::string& html_;
  const std::string lower_;
  std::size_t at_ = 0;
  std::vector<Element> open_;
  std::string text_;
  std::size_t line_marks_end_ = 0;  // a paragraph that begins an item stays on the item's line
};

}  // namespace

std::string text_of_html(const std::string& html) { return HtmlReader(html).read(); }

}  // namespace grader
