// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/class/decision_history.hpp>
#include <grader/engine/class/handed_in.hpp>

#include <algorithm>

namespace grader {

// An id is a hash and not a counter, because a co-teacher may run the command on a copy, and the
// two counters would then give the same id to different versions.
void add_version(RowHistory& history, const std::string& subject, const DecidedCells& cells) {
  constexpr std::size_t id_digits = 6;
  if (!history.empty() && history.back().cells == cells) return;
  std::string content = history.empty() ? subject : history.back().id;
  for (const DecidedCell& cell : cells)
    content += "\n" + cell.text + "\n" + cell.shown.code + cell.shown.answer + cell.shown.max;
  history.push_back({key_of_entry(content).substr(0, id_digits), cells});
}

// The "#..." part also keeps a spreadsheet from turning the assignment "01" into the number 1.
std::string origin_of(const std::string& assignment, const RowHistory& history) {
  constexpr std::size_t ids_max = 8;
  std::string ids;
  for (std::size_t i = history.size() - std::min(history.size(), ids_max); i < history.size(); ++i)
    ids += (ids.empty() ? "" : ".") + history[i].id;
  return assignment + "#" + ids;
}

std::optional<std::size_t> base_of(const RowHistory& history, const std::string& origin) {
  const std::string ids = origin.substr(origin.find('#') + 1);
  for (std::size_t count = history.size(); count > 0; --count)
    if (has(ids, history[count - 1].id)) return count - 1;
  return std::nullopt;
}

}  // namespace grader
