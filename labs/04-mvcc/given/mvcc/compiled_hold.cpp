// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/compiled_rules.hpp>

#include <patina/mvcc/hold.hpp>

namespace patina::mvcc::compiled {

Step<Hold::Answer> hold(const storage::View& view, const Hold& request) {
  return mvcc::hold(view, request);
}

Step<Release::Answer> release(const storage::View& view, const Release& request) {
  return mvcc::release(view, request);
}

Step<Prewrite::Answer> prewrite_held(const storage::View& view, const Prewrite& request,
                                     Timestamp newest_read) {
  return mvcc::prewrite_held(view, request, newest_read);
}

}  // namespace patina::mvcc::compiled
