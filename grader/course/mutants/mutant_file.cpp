// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/encoding.hpp>
#include <grader/course/mutants/mutant_file.hpp>
#include <grader/course/text.hpp>

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <sstream>

namespace grader {
namespace {

namespace fs = std::filesystem;

constexpr std::array<std::string_view, 7> note_fields = {"task", "mode", "killed_by", "verdict",
                                                         "rule", "what", "source"};

using NoteFields = std::map<std::string, std::string, std::less<>>;

std::string without_blanks(const std::string& text) {
  const std::size_t first = text.find_first_not_of(" \t");
  if (first == std::string::npos) return "";
  return text.substr(first, text.find_last_not_of(" \t") - first + 1);
}

// Reads the note's "field: value" lines into `fields`. Returns the first error, or "" if none.
std::string read_fields(const std::vector<std::string>& lines, NoteFields& fields) {
  for (std::size_t at = 0; at < lines.size(); ++at) {
    const std::string& line = lines[at];
    if (without_blanks(line).empty()) continue;
    if (!is_valid_utf8(line)) return say("mutant.not-utf8", at + 1);
    const std::size_t colon = line.find(':');
    const std::string name = line.substr(0, colon);
    if (colon == std::string::npos ||
        std::find(note_fields.begin(), note_fields.end(), name) == note_fields.end())
      return say("mutant.no-field", at + 1, fmt::format("{}", fmt::join(note_fields, ", ")));
    if (!fields.emplace(name, without_blanks(line.substr(colon + 1))).second)
      return say("mutant.field-twice", at + 1, name);
  }
  for (const std::string_view name : note_fields)
    if (fields[std::string(name)].empty()) return say("check.note-field", name);
  return "";
}

std::vector<std::string> test_ids_in(std::string list) {
  std::replace(list.begin(), list.end(), ',', ' ');
  std::istringstream words(list);
  std::vector<std::string> ids;
  for (std::string id; words >> id;) ids.push_back(id);
  return ids;
}

}  // namespace

// Skips names that begin with a dot: those are an editor's lock files, or metadata that macOS adds
// to an archive.
std::vector<fs::path> mutant_files(const fs::path& folder) {
  std::vector<fs::path> files;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(folder, ignored))
    if (entry.path().extension() == ".diff" && entry.is_regular_file(ignored) &&
        !entry.path().filename().string().starts_with('.'))
      files.push_back(entry.path());
  std::sort(files.begin(), files.end());
  return files;
}

std::vector<std::string> note_lines(std::string_view text) {
  std::vector<std::string> lines;
  for (std::string& line : lines_of(without_utf8_mark(text))) {
    if (line.starts_with("--- ") || line.starts_with("diff ")) break;
    if (line.ends_with('\r')) line.pop_back();
    lines.push_back(std::move(line));
  }
  return lines;
}

MutantFile read_mutant_file(const fs::path& file) {
  const std::string id = file.stem().string();
  if (fs::file_size(file) > mutant_kib_max * 1024)
    return {{}, say("mutant.too-large", mutant_kib_max)};
  const std::string text = read_text(file);
  NoteFields fields;
  const std::string problem = read_fields(note_lines(text), fields);
  if (!problem.empty()) return {{}, problem};
  if (!has(text, "\n+++ ") || !has(text, "\n@@ -")) return {{}, say("mutant.no-patch")};
  return {{id, fields["task"], fields["mode"], test_ids_in(fields["killed_by"]), fields["verdict"],
           fields["rule"], fields["what"], fields["source"], file},
          ""};
}

}  // namespace grader
