// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "lanes.hpp"

#include "columns.hpp"
#include "history.hpp"
#include "moment.hpp"

#include <patina/shell/words.hpp>

#include <algorithm>
#include <functional>
#include <map>
#include <set>

namespace kv {

namespace {

using patina::storage::Family;
using namespace patina::mvcc;

constexpr std::size_t keys_max = 6;  // beside each other, where nobody asks for certain ones
constexpr std::size_t value_width_max = 16;

std::string short_text(const std::string& value) {
  const std::string text = patina::shell::quoted(value);
  if (character_count(text) <= value_width_max) return text;
  return std::to_string(value.size()) + " bytes";
}

std::vector<std::string> all_keys(const patina::storage::View& view) {
  std::set<std::string> keys;
  const auto locks = view.cursor(Family::lock);
  for (locks->seek(""); locks->is_valid(); locks->next())
    if (const auto key = decode_key(locks->key())) keys.insert(*key);
  const auto versions = view.cursor(Family::write);
  for (versions->seek(""); versions->is_valid(); versions->next())
    if (const auto version = decode_version(versions->key())) keys.insert(version->key);
  return {keys.begin(), keys.end()};
}

class Drawing {
 public:
  explicit Drawing(std::size_t keys) : keys_(keys) {}

  void add(std::size_t column, const History& history) {
    if (history.lock) {
      const Lock& lock = *history.lock;
      cell(newest, column) = "| " + std::string(name_of(lock.kind)) + value(history.locked_value);
      cell(lock.start, column) = "+ begins";
      under_way_.emplace(lock.start, lock);
    }
    for (const History::Version& version : history.versions) {
      std::string& text = cell(version.at, column);
      text = std::string(name_of(version.record.kind)) + value(version.value);
    }
  }

  std::vector<std::string> lines(const std::vector<std::string>& names) {
    std::vector<std::vector<std::string>> table{{""}};
    for (const std::string& name : names) table[0].push_back(patina::shell::quoted(name));
    for (auto row = rows_.begin(); row != rows_.end();) {
      const auto& [at, cells] = *row;
      std::size_t repeats = 1;  // of a row that tells of rollbacks alone: somebody has tried again
      while (++row != rows_.end() && row->second == cells && is_of_rollbacks(cells)) ++repeats;
      table.push_back({at == newest ? "now" : told(at)});
      for (std::size_t column = 0; column < keys_; ++column) {
        const bool is_passed = cells[column].empty() && is_locked(at, column);
        table.back().push_back(is_passed ? "|" : cells[column]);
        if (repeats > 1 && !cells[column].empty())
          table.back().back() = std::to_string(repeats) + " rollbacks";
      }
    }
    std::vector<std::string> lines = lines_of(table);
    for (const auto& [start, lock] : under_way_)
      lines.push_back("The transaction that began " + told(start) +
                      " is under way. Its primary key is " + patina::shell::quoted(lock.primary) +
                      ".");
    return lines;
  }

 private:
  std::string& cell(Timestamp at, std::size_t column) {
    std::vector<std::string>& cells = rows_[at];
    cells.resize(keys_);
    return cells[column];
  }
  static std::string value(const std::optional<std::string>& value) {
    return value ? " " + short_text(*value) : "";
  }
  static bool is_of_rollbacks(const std::vector<std::string>& cells) {
    return std::all_of(cells.begin(), cells.end(), [](const std::string& cell) {
      return cell.empty() || cell == name_of(RecordKind::rollback);
    });
  }
  // Does a lock's lane pass here?
  bool is_locked(Timestamp at, std::size_t column) const {
    return std::any_of(rows_.begin(), rows_.end(), [&](const auto& row) {
      return row.first < at && row.second[column] == "+ begins";
    });
  }

  const std::size_t keys_;
  std::map<Timestamp, std::vector<std::string>, std::greater<>> rows_;  // the newest first
  std::map<Timestamp, Lock> under_way_;
};

}  // namespace

std::vector<std::string> lanes_of(const patina::storage::View& view,
                                  const std::vector<std::string>& keys) {
  std::vector<std::string> names = keys.empty() ? all_keys(view) : keys;
  const std::size_t left_out =
      keys.empty() && names.size() > keys_max ? names.size() - keys_max : 0;
  names.resize(names.size() - left_out);
  if (names.empty()) return {"There are no keys yet."};
  Drawing drawing(names.size());
  for (std::size_t i = 0; i < names.size(); ++i) drawing.add(i, history_of(view, names[i]));
  std::vector<std::string> lines = drawing.lines(names);
  if (left_out > 0)
    lines.push_back("There are " + std::to_string(left_out) +
                    " more keys: `lanes KEY...` draws them.");
  return lines;
}

}  // namespace kv
