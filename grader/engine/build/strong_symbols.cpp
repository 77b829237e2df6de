// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/build/strong_symbols.hpp>

#include <algorithm>

namespace grader {
namespace {

// addr2line prints each address, then its source line, then the lines of the calls that were
// inlined there. So the last line before the next address is in the function itself.
std::size_t count_functions_in(const SourceList& files, const std::string& places) {
  const std::vector<std::string> lines = lines_of(places);
  std::size_t count = 0;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (i + 1 < lines.size() && !lines[i + 1].starts_with("0x")) continue;
    const auto holds = [&](const SourceFile* file) {
      return lines[i].starts_with(file->path + ":");
    };
    if (std::ranges::any_of(files, holds)) ++count;
  }
  return count;
}

}  // namespace

bool has_strong_symbol_of_header(const Unit& unit, const std::filesystem::path& object,
                                 const RunTool& run) {
  const os::Completed listing = run({"nm", "--extern-only", "--defined-only", object});
  if (listing.status != 0) return true;
  std::vector<std::string> addresses;
  for (const std::string& line : lines_of(listing.output)) {
    if (has(line, "patina_unit_") || has(line, "__odr_asan")) continue;
    if (has(line, " D ") || has(line, " B ") || has(line, " R ")) return true;
    if (has(line, " T ")) addresses.push_back(line.substr(0, line.find(' ')));
  }
  if (addresses.empty()) return false;
  std::vector<std::string> words = {"addr2line",       "--addresses", "--inlines",
                                    "--section=.text", "-e",          object};
  words.insert(words.end(), addresses.begin(), addresses.end());
  return count_functions_in(unit.files, run(words).output) != addresses.size();
}

}  // namespace grader
