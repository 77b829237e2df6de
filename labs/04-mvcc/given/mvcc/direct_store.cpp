// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/direct_store.hpp>

namespace patina::mvcc {

DirectStore::DirectStore(storage::Engine& engine, TimeOfDay& time)
    : engine_(engine),
      recovered_(recover(engine)),
      timestamps_(time, recovered_.newest),
      newest_read_(timestamps_.highest()),  // clients may have read before a restart
      safepoint_(recovered_.safepoint) {}

Task<Result<Timestamp, Unreachable>> DirectStore::timestamp() {
  if (recovered_.failure) co_return unexpected(Unreachable{recovered_.failure->what});
  co_return timestamp_now();
}

Task<Result<Answer, Unreachable>> DirectStore::call(Request request) {
  co_return execute_now(request);
}

Result<Answer, Unreachable> DirectStore::execute_now(const Request& request) {
  if (recovered_.failure) return unexpected(Unreachable{recovered_.failure->what});
  safepoint_ = std::max(safepoint_, safepoint_of(request));
  if (auto why = refusal(request, safepoint_)) return unexpected(Unreachable{*why, true});
  // Update newest_read_ before taking the view, so that every later one-phase commit gets a
  // timestamp after this read's.
  newest_read_ = std::max(newest_read_, timestamp_of(request));
  const std::unique_ptr<storage::View> view = engine_.view();
  Done done = execute(*view, request, newest_read_);
  if (const auto failure = view->failure()) return unexpected(Unreachable{failure->what});
  if (done.batch.is_empty()) return std::move(done.answer);
  const auto written = engine_.write(done.batch);
  if (!written.has_value()) return unexpected(Unreachable{written.error().what});
  return std::move(done.answer);
}

}  // namespace patina::mvcc
