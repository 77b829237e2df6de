// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/young_table.hpp>

#include <algorithm>

namespace patina::storage {

YoungTable::YoungTable(SqliteConnection& writer)
    : writer_(writer),
      put_(writer.prepare("REPLACE INTO cf_young VALUES(?1, ?2)")),
      erase_(writer.prepare("DELETE FROM cf_young WHERE k = ?1")),
      count_(writer.prepare("SELECT count(*) FROM cf_young")),
      select_(writer.prepare("SELECT k, v FROM cf_young WHERE k >= ?1 ORDER BY k")),
      put_old_(writer.prepare("REPLACE INTO cf_write VALUES(?1, ?2)")),
      erase_range_(writer.prepare("DELETE FROM cf_young WHERE k >= ?1 AND k <= ?2")) {}

// Moves a quarter of cf_young's rows to cf_write. cf_young therefore stops growing once it holds
// about as many rows as four flushes add. At most 2 * `rows` rows move, so that a small flush stays
// fast.
void YoungTable::make_room(std::size_t rows) {
  if (rows == 0 || !writer_.step(count_.get(), "read")) return;
  const auto count = static_cast<std::size_t>(sqlite3_column_int64(count_.get(), 0));
  sqlite3_reset(count_.get());
  const std::size_t wanted = std::min(count / 4, 2 * rows);
  const std::size_t moved = move_range(wanted);
  if (moved == wanted) return;
  next_.clear();
  move_range(wanted - moved);
}

// Copies the rows one at a time, because INSERT ... SELECT would need a statement journal.
std::size_t YoungTable::move_range(std::size_t rows_max) {
  std::size_t moved = 0;
  std::string last;
  bind_bytes(select_.get(), 1, next_);
  for (; moved < rows_max && writer_.step(select_.get(), "read"); ++moved) {
    last = column_bytes(select_.get(), 0);
    bind_bytes(put_old_.get(), 1, last);
    bind_bytes(put_old_.get(), 2, column_bytes(select_.get(), 1));
    writer_.finish(put_old_.get(), "write to");
  }
  sqlite3_reset(select_.get());
  if (moved == 0) return 0;
  bind_bytes(erase_range_.get(), 1, next_);
  bind_bytes(erase_range_.get(), 2, last);
  writer_.finish(erase_range_.get(), "write to");
  next_ = last + '\0';
  return moved;
}

void YoungTable::put(std::string_view key, std::string_view value) {
  bind_bytes(put_.get(), 1, key);
  bind_bytes(put_.get(), 2, value);
  writer_.finish(put_.get(), "write to");
}

void YoungTable::erase(std::string_view key) {
  bind_bytes(erase_.get(), 1, key);
  writer_.finish(erase_.get(), "write to");
}

}  // namespace patina::storage
