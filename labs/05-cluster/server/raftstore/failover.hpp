// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Failover: shortens the time without a leader after a node stops (decision 69).
//
// Interface:
//   co_await failover.run()   pings the peers, ticks the failure detector (node_health.hpp), and
//                             begins the elections of the groups whose leader is down
//   failover.say_goodbye()    from now on the pings say that this node is stopping
//   failover.stop()           stops the pings; call it when the node has failed
//
// A node leads many groups. With random election timeouts, some of these groups would wait long,
// and some would split the vote. So the surviving voters campaign in the order of their ids.
// Invariants: no follower campaigns before the shortest election timeout, because leases rely on
// that.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/store_context.hpp>

#include <vector>

namespace patina::cluster {

class Failover {
 public:
  explicit Failover(const StoreContext& context) : context_(context) {}

  Task<void> run();
  void say_goodbye();
  void stop() { is_stopped_ = true; }

 private:
  [[nodiscard]] std::vector<NodeId> peers() const;
  [[nodiscard]] bool should_stand(const raft::Raft& node) const;
  void ping();
  void hasten_elections();

  const StoreContext& context_;
  bool is_stopping_ = false;
  bool is_stopped_ = false;
};

}  // namespace patina::cluster
