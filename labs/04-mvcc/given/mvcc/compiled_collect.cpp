// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/compiled_rules.hpp>

#include <patina/mvcc/collect.hpp>

namespace patina::mvcc::compiled {

bool is_too_late(const Request& request, Timestamp safepoint) {
  return mvcc::is_too_late(request, safepoint);
}

Step<Collect::Answer> collect(const storage::View& view, const Collect& request) {
  return mvcc::collect(view, request);
}

}  // namespace patina::mvcc::compiled
