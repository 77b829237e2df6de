// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Batcher: runs the autocommit commands that wait on a node together, so that they share one
// timestamp, one Raft entry and one sync.
//
// Interface:
//   Batcher batcher(service, executor, cursors, cluster)
//   batcher.route_by(function)          the region of a key, as far as the node knows it
//   co_await batcher.run(queue)         waits until the submission has replies, its first command
//                                       turns out to need running alone, or it is abandoned
//                                       (abandonment.hpp)
//
// Submissions wait in queues called lanes, in the order of their arrival. A lane runs one batch at
// a time. There are three kinds of lane:
//   - Each region has a lane, whose batches commit in one phase.
//   - A pipeline over several regions commits as one transaction, which keeps its commands in
//     order. All such pipelines share one lane. While that lane's batches conflict or are slow,
//     only pipelines that need exactly the same regions share a lane.
//   - A key that is locked, or that conflicts repeatedly, gets its own lane while commands wait for
//     it, so that it delays no other commands. Its writers run under pessimistic locks
//     (retry_locks.hpp).
//
// Invariants: a batch takes its timestamp after all its commands have arrived. It runs again only
// if it is certain that none of its writes were committed.
// Lifetime: the Batcher outlives the executor's tasks, unless those tasks never run again.
// Thread rule: the executor's thread.
#pragma once

#include <server/resp/batch.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace patina::resp {

class SharedSubmission;

class Batcher {
 public:
  using RegionOf = std::function<std::uint64_t(std::string_view key)>;

  Batcher(mvcc::Service& service, Executor& executor, ScanCursors& cursors,
          ClusterCommands& cluster);
  Batcher(const Batcher&) = delete;
  Batcher& operator=(const Batcher&) = delete;
  ~Batcher();

  void route_by(RegionOf region_of) { region_of_ = std::move(region_of); }
  Task<void> run(SharedSubmission shared);

 private:
  using Queue = std::vector<SharedSubmission>;
  struct LaneId {
    std::vector<std::uint64_t> regions;  // empty: this is the lane of `key`
    std::string key;
    bool is_of_readers = false;  // readers of `key` get their own lane, apart from writers
    auto operator<=>(const LaneId&) const = default;
  };
  struct Round;

  static LaneId shared_lane();
  [[nodiscard]] LaneId lane_of(const Submission& submission) const;
  void disperse(Queue& submissions);
  Task<void> watch_for_delay(bool& is_slow);
  Task<void> lock_contended_keys(Batch& batch, const Queue& waiting) const;
  Task<void> run_round(Round& round, Batch& batch);
  void after_shared_setback(Round& round);
  void enqueue(LaneId id, SharedSubmission submission);
  void drop_abandoned(const LaneId& lane, Time now);
  void end_grant(const LaneId& lane, Time now);
  Task<void> sweep_lanes();
  Task<void> drive(LaneId id);
  void after_commit(Round& round, const Batch& batch);
  void after_contention(Round& round, const Batch& batch, bool is_repeated);
  void after_failure(Round& round, const Batch& batch) const;
  void wait_for_key(Round& round, const SharedSubmission& shared, Submission& submission,
                    const std::string& key, const std::string& last_error);

  BatchContext context_;
  RegionOf region_of_;
  std::map<LaneId, Queue> lanes_;  // the queue of each lane; a drive() task serves each one
  std::set<LaneId> granted_;       // key lanes whose batch has got its locks and is running
  Time large_values_until_{};      // no read-ahead until then, because a value was large
  int slow_batches_ = 0;           // running batches over several regions that have taken too long
  int shared_setbacks_ = 0;        // consecutive conflicts ("setbacks") in the shared lane
  Time unshared_until_{};
  bool is_sweeping_ = false;
};

}  // namespace patina::resp
