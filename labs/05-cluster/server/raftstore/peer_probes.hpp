// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PeerProbes: the first RPC to each peer. Its answer shows that the peer's answers reach this node,
// and that the peer's release is recent enough to work with.
//
// Interface:
//   co_await probes.probe(peer)    sends the RPC, unless the peer has passed since it last started.
//                                  Returns true iff it has passed
//   probes.on_restart(peer)        the peer may run another release now
//   probes.is_reached(peer)        did the peer pass the latest probe that it answered?
//   probes.is_outdated(peer)       did it fail that probe?
//   probes.lack_of_quorum()        an error, if too many members are outdated for a quorum
//   probes.turn_away(peer)         the answer to an RPC that is not served
//   outdated_text(nodes)           tells the operator what to do about these nodes
//
// Releases 0.3.0 to 0.8.0 all send the same hello (net/hello.hpp). So the probe is the survey's
// request (node/surveyor.hpp), which releases before 0.7.0 reject as an unknown RPC.
// Thread rule: the executor's thread.
#pragma once

#include <server/common/node_error.hpp>
#include <server/raftstore/store_context.hpp>

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace patina::cluster {

// The survey's request is this tag alone, and its answer begins with the tag. No encoded Question
// or Reply begins with 0xff.
inline constexpr std::string_view survey_tag = "\xff survey 3";

std::string outdated_text(const std::vector<NodeId>& nodes);

class PeerProbes {
 public:
  explicit PeerProbes(const StoreContext& context) : context_(context) {}

  Task<bool> probe(NodeId peer);
  void on_restart(NodeId peer) { passed_.erase(peer); }
  [[nodiscard]] bool is_reached(NodeId peer) const { return reached_.contains(peer); }
  [[nodiscard]] bool is_outdated(NodeId peer) const { return outdated_.contains(peer); }
  [[nodiscard]] std::vector<NodeId> outdated_members() const;
  [[nodiscard]] std::optional<NodeError> lack_of_quorum() const;
  [[nodiscard]] Task<std::string> turn_away(NodeId peer) const;

 private:
  const StoreContext& context_;
  std::set<NodeId> reached_, outdated_;
  std::set<NodeId> passed_;  // reached, and not restarted since
};

}  // namespace patina::cluster
