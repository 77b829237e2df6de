// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Surveyor: asks all nodes how far their replicas are, whenever somebody wants to know.
//
// Interface:
//   co_await surveyor.survey(placement)   takes half a second more while a replica is behind.
//                                         `placement` is what AskPlacement gave, and may be empty
//   Surveyor::is_request(question)        is this RPC another node's survey?
//   co_await surveyor.answer(is_trusted)  this node's report; no bytes unless the caller is trusted
//
// The RPC is no case of Question, whose cases are part of the released interface. A node before
// version 0.5.0 refuses it as malformed. If such a node leads a region, it is asked for its read
// index (5j) instead.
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

class Surveyor {
 public:
  Surveyor(const StoreContext& context, ReplicaSet& replicas, const MapServer& map_server,
           const RaftTransport& transport)
      : context_(context), replicas_(replicas), map_server_(map_server), transport_(transport) {}

  Task<ReplicaSurvey> survey(std::vector<RegionSeen> placement);
  static bool is_request(std::string_view question);
  Task<std::string> answer(bool is_trusted);

 private:
  std::vector<ReplicaReport> own_report();
  Task<std::string> ask(NodeId node, std::string question);
  Task<void> collect(NodeReports& reports, std::vector<NodeId> nodes);
  Task<void> ask_outdated_leaders(GroupReports& goals, const NodeReports& reports);
  void add_unreported(GroupReports& goals, const std::vector<RegionSeen>& placement) const;

  const StoreContext& context_;
  ReplicaSet& replicas_;
  const MapServer& map_server_;
  const RaftTransport& transport_;
};

}  // namespace patina::cluster
