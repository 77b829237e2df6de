// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/compiled_rules.hpp>

#include <patina/mvcc/resolve.hpp>
#include <patina/mvcc/rollback.hpp>
#include <patina/mvcc/status.hpp>

namespace patina::mvcc::compiled {

Step<Rollback::Answer> rollback(const storage::View& view, const Rollback& request) {
  return mvcc::rollback(view, request);
}

Step<CheckStatus::Answer> check_status(const storage::View& view, const CheckStatus& request) {
  return mvcc::check_status(view, request);
}

Step<Resolve::Answer> resolve(const storage::View& view, const Resolve& request) {
  return mvcc::resolve(view, request);
}

Step<Heartbeat::Answer> heartbeat(const storage::View& view, const Heartbeat& request) {
  return mvcc::heartbeat(view, request);
}

}  // namespace patina::mvcc::compiled
