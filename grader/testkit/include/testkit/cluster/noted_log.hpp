// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NotedRecovery and NotedLogUse wrap the learner's Recovery and LogUse (5c), so that a failure
// report shows their calls (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/cluster/log_use.hpp>
#include <patina/cluster/recovery.hpp>
#include <testkit/cluster/log_words.hpp>

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace testkit::cluster {

class NotedRecovery {
 public:
  using Groups = patina::cluster::Recovery::Groups;

  NotedRecovery() { note_parts("a new Recovery"); }

  void take(const patina::cluster::LogRecord& record) {
    note_parts("take(", record, ")");
    recovery_.take(record);
  }
  std::optional<Groups> finish() && {
    return noted_call([&] { return std::move(recovery_).finish(); }, "finish()");
  }

 private:
  patina::cluster::Recovery recovery_;
};

class NotedLogUse {
 public:
  void note(const patina::cluster::LogRecord& record, std::uint64_t segment) {
    note_parts("note(", record, ", segment ", segment, ")");
    use_.note(record, segment);
  }
  std::uint64_t first_needed() const {
    return noted_call([&] { return use_.first_needed(); }, "first_needed()");
  }
  std::vector<patina::cluster::GroupId> pinned_by(std::uint64_t segment) const {
    return noted_call([&] { return use_.pinned_by(segment); }, "pinned_by(", segment, ")");
  }

 private:
  patina::cluster::LogUse use_;
};

}  // namespace testkit::cluster
