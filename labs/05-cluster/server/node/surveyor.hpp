// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Surveyor: asks all nodes, on demand, how far their replicas have caught up.
//
// Interface:
//   co_await surveyor.survey(placement)   returns the survey. If a replica is behind, it waits up
//                                         to half a second for that replica to catch up.
//                                         `placement` is the answer to AskPlacement, and may be
//                                         empty
//   Surveyor::is_request(question)        is this RPC another node's survey?
//   co_await surveyor.answer(question, is_trusted)   this node's encoded report; an empty string
//                                                    unless `is_trusted`
//   surveyor.slow_sync_ms()               this node's value of NodeStatus::slow_sync_ms
//
// This RPC is encoded separately, because adding it to the std::variant `Question` would change
// the released interface. The RPC has three forms, and this version knows all of them. Older
// versions handle it as follows:
//   - a node before 0.5.0 refuses it as malformed. If such a node leads a region, it is asked for
//     its read index (5j) instead;
//   - 0.5.0 knows only the first form, whose answer lacks the node's replication factor;
//   - 0.6.0 also knows the second form, whose answer lacks slow_sync_ms.
// Thread rule: the executor's thread.
#pragma once

#include <server/node/replica_survey.hpp>
#include <server/raftstore/store_context.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patina::cluster {

class MapServer;
class RaftTransport;
class ReplicaSet;
class Roster;

class Surveyor {
 public:
  Surveyor(const StoreContext& context, ReplicaSet& replicas, const MapServer& map_server,
           const RaftTransport& transport, const Roster& roster)
      : context_(context),
        replicas_(replicas),
        map_server_(map_server),
        transport_(transport),
        roster_(roster) {}

  Task<ReplicaSurvey> survey(std::vector<RegionSeen> placement);
  static bool is_request(std::string_view question);
  Task<std::string> answer(std::string question, bool is_trusted);
  [[nodiscard]] std::uint64_t slow_sync_ms() const;

 private:
  [[nodiscard]] raft::Index synced_index(GroupId group, const raft::Status& status) const;
  std::vector<ReplicaReport> own_report();
  Task<std::string> ask(NodeId node, std::string question);
  Task<std::string> ask_for_report(NodeId node);
  Task<void> collect(NodeReports& reports, std::vector<NodeId> nodes);
  Task<void> ask_outdated_leaders(GroupReports& goals, const NodeReports& reports);
  void add_unreported(GroupReports& goals, const std::vector<RegionSeen>& placement) const;

  const StoreContext& context_;
  ReplicaSet& replicas_;
  const MapServer& map_server_;
  const RaftTransport& transport_;
  const Roster& roster_;
};

}  // namespace patina::cluster
