// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/compiled_rules.hpp>

#include <patina/mvcc/async_commit.hpp>

namespace patina::mvcc::compiled {

Step<Prewrite::Answer> prewrite_async(const storage::View& view, const Prewrite& request,
                                      Timestamp newest_read) {
  return mvcc::prewrite_async(view, request, newest_read);
}

Step<CheckStatus::Answer> check_async(const storage::View& view, const CheckStatus& request) {
  return mvcc::check_async(view, request);
}

Step<CheckSecondaries::Answer> check_secondaries(const storage::View& view,
                                                 const CheckSecondaries& request) {
  return mvcc::check_secondaries(view, request);
}

}  // namespace patina::mvcc::compiled
