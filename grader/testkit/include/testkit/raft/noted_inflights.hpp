// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NotedInflights wraps the learner's Inflights (3g), so that a failure report shows its changes
// (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/raft/inflights.hpp>
#include <testkit/noted_call.hpp>

#include <cstdint>

namespace testkit {

struct NotedInflights : patina::raft::Inflights {
  void add(patina::raft::Index last, std::uint64_t size) {
    note_parts("add(last ", last, ", bytes ", size, ")");
    Inflights::add(last, size);
  }
  void free_to(patina::raft::Index index) {
    note_parts("free_to(", index, ")");
    Inflights::free_to(index);
  }
  void clear() {
    note_parts("clear()");
    Inflights::clear();
  }
};

}  // namespace testkit
