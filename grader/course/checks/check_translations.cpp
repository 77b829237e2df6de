// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds outdated translations. Each translation file lists the source files from which its English
// texts come. A translation is outdated if its English text no longer appears there in full: as a
// string literal, a paragraph, or the text of an HTML element. Code may build a sentence from
// parts, so it is enough if each part between the placeholders is found in this way.
#include <grader/course/catalogue.hpp>
#include <grader/course/checks/check.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>

namespace grader {
namespace {

// Returns the file's text in a form that is easy to search. Adjacent string literals are joined,
// and each Markdown paragraph is put in quotes like a literal.
std::string searchable_text(const std::filesystem::path& file) {
  const std::string whole = read_text(file);
  std::string text;
  if (file.extension() == ".md") {
    for (const std::string_view paragraph : paragraphs_of(whole))
      text += '"' + squeezed(paragraph) + '"';
    return text;
  }
  text = squeezed(whole);
  using Change = std::pair<std::string_view, std::string_view>;
  for (const auto& [from, to] : {Change("\" \"", ""), Change("\\n", " "), Change("\\\"", "\"")})
    for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos;)
      text.replace(at, from.size(), to);
  return squeezed(text);
}

// Does `source` contain `english` as a whole text, between delimiters such as quotes or HTML tags?
// A digit also counts as an opening delimiter, because titles of tests and hints follow a number.
bool has_whole(std::string_view source, std::string_view english) {
  const std::string text = squeezed(english);
  if (text.empty()) return true;
  for (std::size_t at = 1; (at = source.find(text, at)) != std::string_view::npos; ++at) {
    std::size_t before = source.find_last_not_of(' ', at - 1);
    if (before > 0 && source[before] == '.') --before;
    const std::size_t after = source.find_first_not_of(' ', at + text.size());
    if (after != std::string_view::npos && has("\"'>})0123456789", source.substr(before, 1)) &&
        has("\"'<$", source.substr(after, 1)))
      return true;
  }
  return false;
}

bool is_up_to_date(std::string_view source, std::string_view english) {
  if (has_whole(source, english)) return true;
  const auto parts = split_at_placeholders(english);
  for (std::size_t i = 0; i < parts.size(); i += 2)
    if (!has_whole(source, parts[i])) return false;
  return true;
}

}  // namespace

void check_translations(const Course& course, CheckReport& report) {
  if (!std::filesystem::exists(course.root / "solutions")) return;  // a handout lacks some sources
  for (const auto& file : translation_files(course.root, "zh")) {
    const std::string place = file.lexically_relative(course.root).generic_string();
    const TranslationFile read = read_translation(file);
    if (!read.error.empty()) report.add(place, say("check.translation-unread", read.error));
    std::string source;
    for (const std::string& name : read.sources) {
      const std::filesystem::path path = course.root / name;
      for (const auto& each : is_regular_file(path) ? std::vector{path} : files_under(path))
        source += searchable_text(each);
    }
    for (const auto& [english, text] : read.texts) {
      if (placeholders_of(text) != placeholders_of(english))
        report.add(place, say("check.translation-placeholders", squeezed(english)));
      if (!is_up_to_date(source, english))
        report.add(place, say("check.translation-outdated", squeezed(english)));
    }
  }
}

}  // namespace grader
