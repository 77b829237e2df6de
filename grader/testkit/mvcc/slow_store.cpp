// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/slow_store.hpp>

namespace testkit {

std::chrono::milliseconds StoreWorld::now() {
  return std::chrono::floor<std::chrono::milliseconds>(time.now().time_since_epoch());
}

}  // namespace testkit
