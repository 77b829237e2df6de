// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/build/addr2line.hpp>
#include <grader/engine/build/strong_symbols.hpp>

#include <algorithm>

namespace grader {

bool has_strong_symbol_of_header(const Unit& unit, const std::filesystem::path& object,
                                 const RunTool& run) {
  const os::Completed listing = run({"nm", "--extern-only", "--defined-only", object});
  if (listing.status != 0) return true;
  std::set<std::string> addresses;
  for (const std::string& line : lines_of(listing.output)) {
    if (has(line, "patina_unit_") || has(line, "__odr_asan")) continue;
    if (has(line, " D ") || has(line, " B ") || has(line, " R ")) return true;
    if (has(line, " T ")) addresses.insert(line.substr(0, line.find(' ')));
  }
  if (addresses.empty()) return false;
  std::vector<std::string> words = addr2line_command(object, addresses);
  words.insert(words.begin() + 1, "--section=.text");
  std::size_t own = 0;
  for (const auto& [address, frames] : read_addr2line(run(words).output)) {
    const std::string& place = frames.back().place;  // the outermost frame; others are inlined
    const auto holds = [&](const SourceFile* file) { return place.starts_with(file->path + ":"); };
    if (std::ranges::any_of(unit.files, holds)) ++own;
  }
  return own != addresses.size();
}

}  // namespace grader
