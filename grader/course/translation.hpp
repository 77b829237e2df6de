// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Translates what a learner reads. As in gettext, the English text is the key, so a text that has
// changed since it was translated stays English.
//
// Interface:
//   translation_files(root, "zh")   grader/report/messages/zh/*.json and labs/*/zh.json
//   Translation(root, "zh")         loads these files, but skips texts with wrong placeholders
//   current_translation()           the translation that load_catalogue chose; empty for English
//   translated(text)                translates `text` with the current translation
//
// Thread rule: the translation is chosen before any thread starts, and is only read afterwards.
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace grader {

struct TranslationFile {
  std::vector<std::string> sources;  // the files and folders that hold its English texts
  std::map<std::string, std::string> texts;
  std::string error;  // why the file can't be read; empty if it can
};

std::vector<std::filesystem::path> translation_files(const std::filesystem::path& root,
                                                     const std::string& language);
TranslationFile read_translation(const std::filesystem::path& file);

std::set<std::string> placeholders_of(std::string_view text);  // {0}, @PAGE@, and stray braces
// Splits "a {0} b" into "a ", "{0}" and " b". The parts at odd indices are the placeholders.
std::vector<std::string_view> split_at_placeholders(std::string_view text);
// Splits Markdown text into paragraphs. Each item of a list counts as a paragraph.
std::vector<std::string_view> paragraphs_of(std::string_view markdown);
std::string squeezed(std::string_view text);  // its words, with one space between them

class Translation {
 public:
  Translation() = default;
  Translation(const std::filesystem::path& root, const std::string& language);

  [[nodiscard]] bool is_empty() const { return texts_.empty(); }
  [[nodiscard]] const std::string* find(std::string_view english) const;
  // Unlike find(), this also recognises a sentence whose placeholders are already filled in. The
  // text in a placeholder may be a sentence too, and is translated recursively, up to `depth`
  // levels.
  [[nodiscard]] std::string of(std::string_view english, int depth = 3) const;
  [[nodiscard]] std::string of_markdown(std::string_view english) const;

 private:
  std::map<std::string, std::string, std::less<>> texts_;
  std::multimap<std::size_t, std::string, std::greater<>> patterns_;  // the most specific first
};

Translation& current_translation();
std::string translated(std::string_view english);

}  // namespace grader
