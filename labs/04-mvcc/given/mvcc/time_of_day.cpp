// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/time_of_day.hpp>

namespace patina::mvcc {

std::uint64_t DriverTimeOfDay::milliseconds() {
  const auto passed = driver_.now().time_since_epoch() + ahead_;
  return static_cast<std::uint64_t>(passed / std::chrono::milliseconds(1));
}

Timestamp newest_in(const storage::View& view) {
  // A transaction that starts before the safepoint is refused (4j), so new timestamps must come
  // after the safepoint.
  Timestamp newest_seen = safepoint_in(view);
  const std::unique_ptr<storage::Cursor> records = view.cursor(storage::Family::write);
  for (records->seek(""); records->is_valid(); records->next())
    if (const auto version = decode_version(records->key()))
      newest_seen = std::max(newest_seen, version->at);
  const std::unique_ptr<storage::Cursor> locks = view.cursor(storage::Family::lock);
  for (locks->seek(""); locks->is_valid(); locks->next())
    if (const auto lock = decode_lock(locks->value()))
      newest_seen = std::max({newest_seen, lock->start, lock->min_commit});
  return newest_seen;
}

Recovered recover(const storage::Engine& engine) {
  const std::unique_ptr<storage::View> view = engine.view();
  return {newest_in(*view), safepoint_in(*view), view->failure()};
}

}  // namespace patina::mvcc
