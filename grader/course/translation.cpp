// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/translation.hpp>

#include <grader/course/text.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <sstream>

namespace grader {
namespace {

// A text with placeholders is used as a pattern only if it has at least this many bytes outside its
// placeholders. A shorter pattern, such as "{0} starts", would match unrelated sentences.
constexpr std::size_t pattern_bytes_min = 10;

// Matches `text` against `pattern`, and returns the text that fills each placeholder. The result is
// empty if `text` does not match.
std::map<std::string_view, std::string_view> values_in(std::string_view text,
                                                       std::string_view pattern) {
  const auto parts = split_at_placeholders(pattern);
  if (!text.starts_with(parts.front())) return {};
  text.remove_prefix(parts.front().size());
  if (!text.ends_with(parts.back())) return {};
  text.remove_suffix(parts.back().size());
  std::map<std::string_view, std::string_view> values;
  for (std::size_t i = 1; i + 2 < parts.size(); i += 2) {
    const std::size_t end = text.find(parts[i + 1]);
    if (end == std::string_view::npos) return {};
    values[parts[i]] = text.substr(0, end);
    text.remove_prefix(end + parts[i + 1].size());
  }
  values[parts[parts.size() - 2]] = text;
  return values;
}

}  // namespace

std::vector<std::filesystem::path> translation_files(const std::filesystem::path& root,
                                                     const std::string& language) {
  auto files = files_under(root / "grader/report/messages" / language);
  std::error_code missing;
  for (const auto& lab : std::filesystem::directory_iterator(root / "labs", missing))
    files.push_back(lab.path() / (language + ".json"));
  std::erase_if(files, [&](const std::filesystem::path& file) {
    return file.extension() != ".json" || !std::filesystem::exists(file, missing);
  });
  std::sort(files.begin(), files.end());
  return files;
}

TranslationFile read_translation(const std::filesystem::path& file) {
  TranslationFile read;
  try {
    const auto json = nlohmann::json::parse(read_text(file));
    json.at("sources").get_to(read.sources);
    json.at("texts").get_to(read.texts);
  } catch (const nlohmann::json::exception& error) {
    read.error = error.what();
  }
  return read;
}

std::set<std::string> placeholders_of(std::string_view text) {
  std::set<std::string> found;
  for (std::size_t at = 0; (at = text.find_first_of("{}@", at)) != std::string_view::npos;) {
    const std::size_t end = std::min(text.find_first_of("}@", at + 1), text.size() - 1) + 1;
    found.emplace(text.substr(at, end - at));
    at = end;
  }
  return found;
}

std::vector<std::string_view> split_at_placeholders(std::string_view text) {
  std::vector<std::string_view> parts;
  std::size_t begin = 0;
  for (std::size_t at = 0; at + 2 < text.size(); ++at) {
    if (at < begin || text[at] != '{' || text[at + 2] != '}') continue;
    parts.push_back(text.substr(begin, at - begin));
    parts.push_back(text.substr(at, 3));
    begin = at + 3;
  }
  parts.push_back(text.substr(begin));
  return parts;
}

std::vector<std::string_view> paragraphs_of(std::string_view markdown) {
  std::vector<std::string_view> paragraphs;
  while (!markdown.empty()) {
    const std::size_t end = std::min(markdown.find("\n\n"), markdown.find("\n- "));
    paragraphs.push_back(markdown.substr(0, markdown.find_first_not_of('\n', end)));
    markdown.remove_prefix(paragraphs.back().size());
  }
  return paragraphs;
}

std::string squeezed(std::string_view text) {
  std::istringstream words{std::string(text)};
  std::string line;
  for (std::string word; words >> word;) line += (line.empty() ? "" : " ") + word;
  return line;
}

Translation::Translation(const std::filesystem::path& root, const std::string& language) {
  for (const auto& file : translation_files(root, language)) {
    const TranslationFile read = read_translation(file);
    for (const auto& [english, text] : read.texts) {
      if (text.empty() || placeholders_of(text) != placeholders_of(english)) continue;
      texts_.emplace(english, text);
      const std::size_t count = split_at_placeholders(english).size() / 2;
      const std::size_t fixed_bytes = english.size() - 3 * count;
      if (count > 0 && fixed_bytes >= pattern_bytes_min) patterns_.emplace(fixed_bytes, english);
    }
  }
}

const std::string* Translation::find(std::string_view english) const {
  const auto found = texts_.find(english);
  return found == texts_.end() ? nullptr : &found->second;
}

std::string Translation::of(std::string_view english, int depth) const {
  if (const std::string* const whole = find(english)) return *whole;
  for (const auto& [fixed_bytes, pattern] : patterns_) {
    const auto values = values_in(english, pattern);
    if (values.empty()) continue;
    std::string text;
    for (const std::string_view part : split_at_placeholders(texts_.at(pattern))) {
      const auto value = values.find(part);
      if (value == values.end())
        text += part;
      else if (depth > 0 && has(value->second, " "))  // don't translate a single word (a name)
        text += of(value->second, depth - 1);
      else
        text += value->second;
    }
    return text;
  }
  return std::string(english);
}

std::string Translation::of_markdown(std::string_view english) const {
  std::string page;
  for (std::string_view paragraph : paragraphs_of(english)) {
    if (const std::string* const text = find(squeezed(paragraph))) {
      page += *text;
      paragraph.remove_prefix(paragraph.find_last_not_of('\n') + 1);
    }
    page += paragraph;
  }
  return page;
}

Translation& current_translation() {
  static Translation translation;
  return translation;
}

std::string translated(std::string_view english) { return current_translation().of(english); }

}  // namespace grader
