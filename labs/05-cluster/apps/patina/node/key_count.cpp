// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "key_count.hpp"

#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>
#include <patina/timer.hpp>

#include <algorithm>
#include <chrono>

namespace patina::app {

std::uint64_t KeyCount::latest() {
  if (!next_row_) {
    next_row_ = "";
    counted_ = 0;
    count_page();
    if (next_row_) executor_.spawn(count_rest()).detach();
  }
  return std::max(last_, counted_);
}

// A key is counted if its latest change is a put and not a delete. A key's versions are sorted
// newest first, so the first put or delete that the cursor finds decides.
void KeyCount::count_page() {
  constexpr int rows_max = 1000;
  const auto view = node_.view();
  const auto rows = view->cursor(storage::Family::write);
  rows->seek(next_row_.value_or(""));
  for (int read = 0; read < rows_max && rows->is_valid(); ++read) {
    const auto version = mvcc::decode_version(rows->key());
    const auto record = mvcc::decode_record(rows->value());
    rows->next();
    if (!version || !record) continue;
    const bool is_put = record->kind == mvcc::RecordKind::put;
    if (!is_put && record->kind != mvcc::RecordKind::erase) continue;
    counted_ += is_put ? 1 : 0;
    if (rows->is_valid() && rows->key().starts_with(mvcc::encode_key(version->key)))
      rows->seek(mvcc::encode_key(version->key + '\0'));
  }
  if (rows->is_valid()) {
    next_row_ = std::string(rows->key());
  } else {
    next_row_.reset();
    last_ = counted_;
  }
}

// The pauses leave most of the event loop's time to the clients.
Task<void> KeyCount::count_rest() {
  while (next_row_) {
    co_await sleep_for(std::chrono::milliseconds(20));
    count_page();
  }
}

}  // namespace patina::app
