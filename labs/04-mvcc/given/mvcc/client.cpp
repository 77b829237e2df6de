// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/client.hpp>

namespace patina::mvcc {

std::vector<Blocker> blockers_of(const Get::Answer& answer) {
  if (!answer.blocker) return {};
  return {*answer.blocker};
}

std::vector<Blocker> blockers_of(const Scan::Answer& answer) {
  std::vector<Blocker> blockers;
  for (const Scan::Row& row : answer.rows)
    if (row.blocker) blockers.push_back(*row.blocker);
  return blockers;
}

}  // namespace patina::mvcc
