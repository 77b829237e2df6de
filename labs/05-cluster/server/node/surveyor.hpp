// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Surveyor: asks all nodes, on demand, how far their replicas have caught up.
//
// Interface:
//   co_await surveyor.survey()             returns the survey. If a replica is behind, it waits up
//                                          to half a second for that replica to catch up
//   co_await surveyor.answer(is_trusted)   the answer to the RPC survey_tag (peer_probes.hpp): this
//                                          node's report, or an empty string unless `is_trusted`
//   surveyor.slow_sync_ms()                this node's value of NodeStatus::slow_sync_ms
// Thread rule: the executor's thread.
#pragma once

#include <server/node/replica_survey.hpp>
#include <server/raftstore/store_context.hpp>

#include <string>
#include <vector>

namespace patina::cluster {

class DiskWatch;
class PeerGate;
class RaftTransport;
class ReplicaSet;
class Roster;

class Surveyor {
 public:
  Surveyor(const StoreContext& context, ReplicaSet& replicas, const DiskWatch& disk,
           const PeerGate& gate, const RaftTransport& transport, const Roster& roster)
      : context_(context),
        replicas_(replicas),
        disk_(disk),
        gate_(gate),
        transport_(transport),
        roster_(roster) {}

  Task<ReplicaSurvey> survey();
  Task<std::string> answer(bool is_trusted);
  [[nodiscard]] std::uint64_t slow_sync_ms() const;

 private:
  [[nodiscard]] raft::Index synced_index(GroupId group, const raft::Status& status) const;
  std::vector<ReplicaReport> own_report();
  Task<std::string> ask_for_report(NodeId node);
  Task<void> collect(NodeReports& reports, std::vector<NodeId> nodes);

  const StoreContext& context_;
  ReplicaSet& replicas_;
  const DiskWatch& disk_;
  const PeerGate& gate_;
  const RaftTransport& transport_;
  const Roster& roster_;
};

}  // namespace patina::cluster
