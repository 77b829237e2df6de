// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// RestoreGate: the Service of a node's clients. It gives no timestamp while a restore is
// unfinished, so none of their transactions can begin (decision 93).
//
// Interface:
//   co_await gate.timestamp(), call(request)   as Service says. During a restore, timestamp() gives
//                                              a final error that begins with `restoring_error`
//   co_await gate.check_versions()             fails if a node is too old to take part in a restore
//   co_await gate.announce()                   makes the gate of every node read the marker again
//   gate.on_timestamps(reply)                  for the ClusterService: the first timestamp of the
//                                              placement driver's reply, if it has one
//   gate.is_before_restore(start)              has a restore been announced since this timestamp?
//
// A restore is unfinished while the key `restore_marker` exists. To read that key would cost each
// command a round trip. So the placement driver counts the announcements, and sends the count with
// each timestamp. The gate reads the marker only from the node's start, and from each change of the
// count, until it finds the marker absent.
//
// REQUIRES: a restore commits the marker, then announces itself, and only then writes other keys.
// Invariant: no timestamp that the gate gives is that of a partly restored snapshot.
// Thread rule: the executor's thread.
#pragma once

#include <patina/cluster/questions.hpp>
#include <patina/mvcc/service.hpp>

#include <cstdint>
#include <optional>
#include <string_view>

namespace patina::cluster {

class ClusterService;

// Its value names the backup.
inline constexpr const char* restore_marker = "patina:unfinished-restore";
// Its value from the first step of a FLUSHALL that abandons the restore to the last one.
inline constexpr const char* abandoned_restore = "abandoned";
// Its value ends with this until the restore has found the cluster empty after its announcement.
inline constexpr const char* starting_restore = " (starting)";
inline constexpr std::string_view restoring_error = "RESTORING ";

// The error for a cluster whose marker has this value.
mvcc::Unreachable unfinished_restore(std::string_view marker);

class RestoreGate final : public mvcc::Service {
 public:
  using Stamped = Result<mvcc::Timestamp, mvcc::Unreachable>;
  using Outcome = Result<void, mvcc::Unreachable>;

  explicit RestoreGate(ClusterService& cluster) : cluster_(cluster) {}

  Task<Stamped> timestamp() override;
  Task<Result<mvcc::Answer, mvcc::Unreachable>> call(mvcc::Request request) override;

  Task<Outcome> check_versions();
  Task<Outcome> announce();
  std::optional<mvcc::Timestamp> on_timestamps(const Reply& reply);
  [[nodiscard]] bool is_before_restore(mvcc::Timestamp start) const { return start < announced_; }

 private:
  [[nodiscard]] bool is_open() const { return unmarked_ && !is_before_restore(*unmarked_); }

  ClusterService& cluster_;
  std::uint64_t restores_ = 0;
  mvcc::Timestamp announced_;                // the first timestamp that came with restores_
  std::optional<mvcc::Timestamp> unmarked_;  // a timestamp at which the marker was absent
};

}  // namespace patina::cluster
