// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/row_words.hpp>

#include <patina/mvcc/async_lock.hpp>
#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>
#include <patina/mvcc/safepoint.hpp>
#include <patina/storage/memory_engine.hpp>
#include <testkit/mvcc/note_words.hpp>
#include <testkit/mvcc/words.hpp>

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

namespace testkit::mvcc {
namespace {

constexpr std::size_t listed_rows_max = 12;
constexpr std::size_t listed_changes_max = 3;

// A row's encoded key and its column family. Rows sort in the same order as in Table::text().
using RowPlace = std::pair<std::string, patina::storage::Family>;

std::string family_words(patina::storage::Family family) {
  return std::string(family == patina::storage::Family::data ? "data" : name_of(family));
}

// Describes an encoded key as the call that produces it, such as encode_key("a").
std::string encoded_key_words(const RowPlace& place) {
  const auto& [key, family] = place;
  NoteText text;
  const auto version = patina::mvcc::decode_version(key);
  const auto plain = patina::mvcc::decode_key(key);
  if (plain && (!version || family == patina::storage::Family::lock))
    return text.add("encode_key(", *plain, ")").words;
  if (version)
    return text.add("encode_version(", version->key, ", ", row_time(version->at).c_str(), ")")
        .words;
  return text.add("the bytes ", key).words;
}

std::string place_words(const RowPlace& place) {
  return family_words(place.second) + " row under " + encoded_key_words(place);
}

// Returns the lock together with its `secondaries` (task 4h), which decode_lock() skips. Only
// async_lock_on() decodes them, and it reads from a view, so the row is put into a temporary
// engine.
patina::mvcc::Lock with_secondaries(const patina::mvcc::Lock& lock, const std::string& value) {
  const std::string ordinary = patina::mvcc::encode(lock);
  if (value == ordinary || !value.starts_with(ordinary)) return lock;
  patina::storage::Batch batch;
  batch.put(patina::storage::Family::lock, patina::mvcc::encode_key(lock.primary), value);
  patina::storage::MemoryEngine engine;
  if (!engine.write(batch).has_value()) return lock;
  return patina::mvcc::async_lock_on(*engine.view(), lock.primary).value_or(lock);
}

std::string row_words(const RowPlace& place, const std::string& value) {
  using patina::storage::Family;
  const auto& [key, family] = place;
  if (family == Family::data && key == patina::mvcc::safepoint_row)
    return "safepoint " + row_time(patina::mvcc::decode_safepoint(value));
  if (family == Family::lock) {
    const auto plain = patina::mvcc::decode_key(key);
    const auto lock = patina::mvcc::decode_lock(value);
    if (plain && lock)
      return NoteText{short_text(*plain)}.add(" ", with_secondaries(*lock, value)).words;
  } else if (family == Family::write) {
    const auto version = patina::mvcc::decode_version(key);
    const auto record = patina::mvcc::decode_record(value);
    if (version && record) {
      NoteText text{short_text(version->key) + " " + std::string(name_of(record->kind))};
      text.words += " " + row_time(record->start);
      if (record->kind != patina::mvcc::RecordKind::rollback || version->at != record->start)
        text.words += "@" + row_time(version->at);
      return record->short_value ? text.add(" ", *record->short_value).words : text.words;
    }
  }
  return NoteText{place_words(place)}.add(": ", value).words;
}

// For each row that differs from `before`, returns a "-" line with its old contents and a "+" line
// with its new contents.
std::map<RowPlace, std::string> marked_rows(const patina::storage::View& view,
                                            const std::vector<patina::storage::Change>& before) {
  std::map<RowPlace, std::string> lines;
  for (const auto& [family, key, old] : before) {
    const RowPlace place{key, family};
    const auto now = view.get(family, key);
    if (now == old) continue;
    std::string& line = lines[place];
    if (lines.size() > listed_rows_max || !line.empty()) continue;
    if (old) line += "\n- " + row_words(place, *old);
    if (now) line += "\n+ " + row_words(place, *now);
  }
  return lines;
}

// Returns the rows on both sides of `key` in each column family. It takes one row more on each side
// than a report can list, so that the report knows when it omits rows.
std::map<RowPlace, std::string> rows_around(const patina::storage::View& view,
                                            const std::string& key) {
  std::map<RowPlace, std::string> rows;
  for (const patina::storage::Family family : patina::storage::families) {
    const auto cursor = view.cursor(family);
    cursor->seek(key);
    for (std::size_t i = 0; cursor->is_valid() && i <= listed_rows_max; ++i, cursor->next())
      rows.emplace(RowPlace(cursor->key(), family), cursor->value());
    cursor->seek_before(key);
    for (std::size_t i = 0; cursor->is_valid() && i <= listed_rows_max; ++i, cursor->previous())
      rows.emplace(RowPlace(cursor->key(), family), cursor->value());
  }
  return rows;
}

// Adds a line to `lines` for each row, starting with the rows nearest to `key`. Once the list is
// full, the remaining rows get an empty line.
void add_nearest_rows(const std::map<RowPlace, std::string>& rows, const std::string& key,
                      std::map<RowPlace, std::string>& lines) {
  const auto add = [&](const auto& row) {
    const auto& [place, value] = row;
    if (lines.contains(place)) return;
    lines.emplace(place, lines.size() < listed_rows_max ? "\n  " + row_words(place, value) : "");
  };
  auto after = std::ranges::find_if(rows, [&](const auto& row) { return row.first.first >= key; });
  auto before = std::make_reverse_iterator(after);
  while (after != rows.end() || before != rows.rend()) {
    if (after != rows.end()) add(*after++);
    if (before != rows.rend()) add(*before++);
  }
}

}  // namespace

std::string rows_text(const patina::storage::View& view,
                      const std::optional<std::vector<patina::storage::Change>>& before,
                      const std::string& around) {
  std::map<RowPlace, std::string> lines;
  if (before) lines = marked_rows(view, *before);
  std::string text = "The rows";
  if (before)
    text += lines.empty() ? ", which the last write did not change"
                          : "; the last write added those with +, and removed those with -";
  add_nearest_rows(rows_around(view, around), around, lines);
  text += lines.empty() ? ": none" : ":";
  bool is_cut = false;
  for (const auto& [place, line] : lines) {
    text += line;
    is_cut = is_cut || line.empty();
  }
  return is_cut ? text + "\n  and more rows" : text;
}

std::string batch_text(const patina::storage::Batch& batch) {
  const std::vector<patina::storage::Change>& changes = batch.changes();
  std::string text = changes.empty() ? "a write without changes" : "a write:";
  for (std::size_t i = 0; i < std::min(changes.size(), listed_changes_max); ++i) {
    const RowPlace place{changes[i].key, changes[i].family};
    const auto& value = changes[i].value;
    text += i == 0 ? " " : "\n         ";
    text += value ? "+ " + row_words(place, *value) : "- the " + place_words(place);
  }
  if (changes.size() <= listed_changes_max) return text;
  return text + "\n         and " + std::to_string(changes.size() - listed_changes_max) +
         " more changes";
}

std::string lookup_text(const Lookup& lookup) {
  const std::string argument = lookup.key ? encoded_key_words({*lookup.key, lookup.family}) : "";
  const std::string call = family_words(lookup.family) + " rows: " + lookup.call;
  if (!lookup.found) return call + "(" + argument + ") finds nothing";
  const auto& [key, value] = *lookup.found;
  return call + "(" + argument + ") finds " + row_words({key, lookup.family}, value);
}

}  // namespace testkit::mvcc
