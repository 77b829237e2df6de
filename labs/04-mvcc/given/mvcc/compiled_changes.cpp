// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/compiled_rules.hpp>

#include <patina/mvcc/changes.hpp>

namespace patina::mvcc::compiled {

Scan::Answer changes(const storage::View& view, const Scan& scan) {
  return mvcc::changes(view, scan);
}

}  // namespace patina::mvcc::compiled
