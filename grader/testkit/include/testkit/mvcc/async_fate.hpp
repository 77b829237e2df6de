// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Determines the state of an async commit (task 4h) from the stored rows of the transaction's keys.
//
// Interface: fate_of(view, request), where the Prewrite has all keys of the transaction.
// Thread rule: a pure function.
#pragma once

#include <patina/mvcc/requests.hpp>
#include <patina/storage/engine.hpp>
#include <testkit/reach.hpp>

#include <cstddef>
#include <optional>

namespace testkit::mvcc {

struct AsyncFate {
  Kinds kinds() const;

  // The commit timestamp. It is set if any key has a commit record, or if all keys have async
  // commit locks.
  std::optional<patina::mvcc::Timestamp> committed;
  bool has_two_timestamps = false;  // the commit records disagree about the commit timestamp
  std::optional<patina::mvcc::Lock> primary_lock;
  bool is_primary_committed = false;
  bool is_primary_rolled_back = false;
  // How many keys are in each state.
  std::size_t async_locks = 0;
  std::size_t ordinary_locks = 0;
  std::size_t commits = 0;
  std::size_t rollbacks = 0;
  std::size_t missing = 0;
  std::size_t blocked = 0;  // missing, and locked by another transaction
};

AsyncFate fate_of(const patina::storage::View& view, const patina::mvcc::Prewrite& request);

}  // namespace testkit::mvcc
