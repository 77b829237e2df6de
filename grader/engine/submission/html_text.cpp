// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/html_marks.hpp>
#include <grader/engine/submission/html_text.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <array>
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
constexpr std::string_view frame_tags = " ol table tbody tfoot thead tr ul ";
constexpr std::string_view empty_tags = " !doctype br col embed hr img input link meta source wbr ";
constexpr std::string_view opaque_tags = " math script style svg title ";  // content is skipped

// "c" for the third item of a list of type "a", and "iii" for one of type "i".
std::string item_number(int number, const std::string& type) {
  constexpr int letters = 26;
  constexpr std::array units = {"", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"};
  if (number < 1 || number > letters) return std::to_string(number);
  if (type == "a" || type == "A") return {static_cast<char>(type[0] + number - 1)};
  if (type != "i" && type != "I") return std::to_string(number);
  const auto value = static_cast<std::size_t>(number);
  const std::string roman = std::string(value / 10, 'X') + units[value % 10];
  return type == "I" ? roman : in_lower_case(roman);
}

void read_number(const HtmlTag& tag, const char* attribute, int& number) {
  constexpr std::size_t digits_max = 6;
  const std::string digits = tag.value_of(attribute).substr(0, digits_max);
  std::from_chars(digits.data(), digits.data() + digits.size(), number);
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
    bool is_in_cell = false;
  };

  void read_words_until(std::size_t end) {
    const std::string_view words = std::string_view(html_).substr(at_, end - at_);
    at_ += words.size();
    const bool is_between_parts = !open_.empty() && open_.back().tag.is_among(frame_tags);
    if (is_between_parts && words.find_first_not_of(" \t\r\n") == std::string_view::npos) return;
    for (const char c : without_entities(words))
      if (c == '\n' && is_in_cell())
        text_ += ' ';
      else if (c != '\n' || !(text_.empty() || text_.ends_with("\n\n")))
        text_ += c;
  }

  // A comment is shown, unless it is a marker that an editor has put around pasted text.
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
    if (tag->is_among(" br hr ")) text_ += is_in_cell() ? " / " : "\n";
    if (tag->is_among(opaque_tags)) skip_content(*tag);
  }

  // Skips to the element's end tag. If there is none, the rest is shown as text, so nothing is
  // lost.
  void skip_content(const HtmlTag& tag) {
    const std::size_t end = lower_.find("</" + tag.name, at_);
    if (end == std::string::npos) return read_words_until(end);
    if (tag.name == "style" && changes_meaning(html_.substr(at_, end - at_)))
      text_ += say("answer.style-sheet") + "\n";
    at_ = end;
  }

  // Inside a table cell, line breaks are replaced so that the row stays on one line. A <pre> block
  // in a cell keeps its line breaks, so this returns false there.
  [[nodiscard]] bool is_in_cell() const { return !open_.empty() && open_.back().is_in_cell; }

  void end_line() {
    if (text_.empty() || text_.ends_with('\n') || text_.size() == line_marks_end_) return;
    text_ += is_in_cell() ? " / " : "\n";
  }

  std::string marker_of_item(const HtmlTag& item) {
    const auto lists = std::ranges::count_if(
        open_, [](const Element& element) { return element.tag.is_among(" ol ul "); });
    const std::string indent(4 * static_cast<std::size_t>(lists > 0 ? lists - 1 : 0), ' ');
    if (open_.empty() || open_.back().tag.name != "ol") return indent + "- ";
    Element& list = open_.back();
    read_number(item, "value", list.next_number);
    const int number = list.next_number;
    const bool counts_down = list.tag.attributes.contains("reversed");
    if (counts_down && number < 1) return indent + say("answer.counts-down") + " ";
    list.next_number += counts_down ? -1 : 1;
    return indent + item_number(number, numbering_of(list.tag)) + ". ";
  }

  void open(const HtmlTag& tag) {
    const bool is_cell = tag.is_among(" td th ");
    const bool may_omit_end = is_cell || tag.is_among(" p li tr dd dt ");
    if (may_omit_end && !open_.empty() && open_.back().tag.name == tag.name) close(tag.name);
    const TextMarks marks = marks_around(tag);
    if (tag.name == "tr" && !open_.empty()) open_.back().is_in_cell = false;
    if (tag.is_among(block_tags)) end_line();
    if (tag.name == "li") text_ += marker_of_item(tag);
    text_ += (is_cell ? "| " : "") + marks.before;
    if (is_cell || tag.is_among(block_tags)) line_marks_end_ = text_.size();
    open_.push_back({tag, marks.after, tag.attributes.contains("reversed") ? 0 : 1,
                     is_cell || (is_in_cell() && !tag.is_among(" pre table "))});
    read_number(tag, "start", open_.back().next_number);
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
      if (element.tag.is_among(" td th ")) text_ += ' ';
      if (element.tag.name == "tr") text_ += '|';
      if (!element.tag.is_among(block_tags) || text_.empty() || text_.ends_with('\n')) continue;
      text_ += element.is_in_cell ? ' ' : '\n';
    }
  }

  const std::string& html_;
  const std::string lower_;
  std::size_t at_ = 0;
  std::vector<Element> open_;
  std::string text_;
  // The position in the output just after the current line's prefix, such as a list item's "- ". A
  // paragraph that starts at this position stays on the same line as the prefix.
  std::size_t line_marks_end_ = 0;
};

}  // namespace

std::string text_of_html(const std::string& html) { return HtmlReader(html).read(); }

}  // namespace grader
