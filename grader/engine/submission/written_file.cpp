// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/encoding.hpp>
#include <grader/engine/submission/file_name.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/engine/submission/written_file.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <cctype>
#include <utility>

namespace grader {
namespace {

constexpr std::string_view plain_endings = " md markdown txt tex rst html htm ";
constexpr std::string_view office_endings = " pdf doc docx odt rtf pages ";
constexpr std::string_view shown_endings = " png jpg jpeg gif webp avif bmp svg ";
constexpr std::string_view unshown_endings = " heic heif tif tiff ";  // in most browsers

bool has_ending_among(const std::string& name, std::string_view endings) {
  const FileName file(name);
  return !file.whole.starts_with('.') && !name.ends_with('~') &&
         has(endings, " " + file.ending + " ");
}

std::string checksum_of_bytes(std::string_view bytes) {
  Sha256 hash;
  hash.add(bytes);
  return hash.hex();
}

std::string as_prose(const std::string& bytes) {
  const std::string text = as_source(bytes);
  if (is_valid_utf8(text)) return printable(text);
  const std::vector<TextReading> readings = readings_of(text, Saved::text);
  return printable(readings.empty() ? text : readings.front().text);
}

void append_entity(std::string_view html, std::size_t& at, std::string& text) {
  static constexpr std::array<std::pair<std::string_view, char>, 7> entities = {{{"&lt;", '<'},
                                                                                 {"&gt;", '>'},
                                                                                 {"&amp;", '&'},
                                                                                 {"&quot;", '"'},
                                                                                 {"&#39;", '\''},
                                                                                 {"&#039;", '\''},
                                                                                 {"&nbsp;", ' '}}};
  const auto* const found = std::ranges::find_if(
      entities, [&](const auto& entity) { return html.substr(at).starts_with(entity.first); });
  text += found == entities.end() ? '&' : found->second;
  at += found == entities.end() ? 1 : found->first.size();
}

// What was typed into a platform's editor, or exported from a word processor. The page links to
// the whole source.
std::string words_of_html(const std::string& html) {
  const std::string lower = in_lower_case(html);
  std::string text;
  for (std::size_t at = 0; at < html.size();) {
    const auto next = static_cast<unsigned char>(html[at + 1]);
    if (html[at] == '&') {
      append_entity(html, at, text);
    } else if (html[at] == '<' && (std::isalpha(next) != 0 || next == '/' || next == '!')) {
      const std::size_t name_end = std::min(lower.find_first_of(" \n/>", at + 2), html.size());
      const std::string tag = lower.substr(at + 1, name_end - at - 1);
      if (has(" head script style ", " " + tag + " ")) at = lower.find("</" + tag, at);
      at = std::min(html.find('>', at), html.size()) + 1;
      if (has(" br /p /div /li /tr /pre /h1 /h2 /h3 /h4 ", " " + tag + " ")) text += '\n';
      if (tag == "/td" || tag == "/th") text += '\t';
    } else if (html[at++] != '\n' || !(text.empty() || text.ends_with("\n\n"))) {
      text += html[at - 1];
    }
  }
  return text;
}

void read_as_text(const std::string& bytes, WrittenFile& file) {
  const std::string source = as_prose(bytes);
  file.kind = has_ending_among(file.name, " md markdown ") ? "markdown" : "text";
  file.text = has_ending_among(file.name, " html htm ") ? words_of_html(source) : source;
  file.checksum = checksum_of_bytes(source);
  file.bytes = "\xEF\xBB\xBF" + source;  // a browser knows UTF-8 by this mark
}

}  // namespace

bool is_document(const std::string& name) {
  return has_ending_among(name, plain_endings) || has_ending_among(name, office_endings);
}

bool is_picture(const std::string& name) {
  return has_ending_among(name, shown_endings) || has_ending_among(name, unshown_endings);
}

WrittenFile written_file(const Entry& entry) {
  WrittenFile file;
  file.name = entry.name;
  file.kind = is_document(entry.name) || is_picture(entry.name) ? "document" : "unused";
  const bool is_small = entry.kind == Entry::Kind::file;
  if (!is_small && entry.large_bytes.empty()) {
    file.checksum = checksum_of_bytes(entry.name + " " + std::to_string(entry.large_size));
    return file;
  }
  file.bytes = is_small ? entry.text : entry.large_bytes;
  file.checksum = checksum_of_bytes(file.bytes);
  const bool is_plain = has_ending_among(entry.name, plain_endings);
  std::string ending = FileName(entry.name).ending;
  if (is_plain && is_small) read_as_text(entry.text, file);
  if (has_ending_among(entry.name, shown_endings)) file.kind = "picture";
  if (is_plain || (file.kind == "unused" && !has(" pptx odp xlsx ods epub ", " " + ending + " ")))
    ending = is_plain || file.bytes.find('\0') == std::string::npos ? "txt" : "bin";
  constexpr std::size_t copy_name_digits = 32;
  file.copy = file.checksum.substr(0, copy_name_digits) + "." + ending;
  return file;
}

}  // namespace grader
