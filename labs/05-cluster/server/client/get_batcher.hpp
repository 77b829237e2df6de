// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// GetBatcher: single reads that become ready together share one RPC for each region.
//
// Reads that waited for the same batch of timestamps wake in one round of the executor, so none
// waits here for company. A batch reads at the newest of their timestamps. Each read could have got
// that one itself, so it stays linearizable; a transaction, which needs its own, cannot use this.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/service.hpp>
#include <patina/oneshot.hpp>
#include <server/client/routing.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace patina::cluster {

class ClusterService;

class GetBatcher {
 public:
  using Value = std::optional<std::string>;

  explicit GetBatcher(ClusterService& service) : service_(service) {}

  // It closes without a value if the key is alone, locked, large or unanswered: send a Get then.
  OneshotReceiver<Value> get(const std::string& key, mvcc::Timestamp at_least);

 private:
  struct Read {
    std::string key;
    mvcc::Timestamp at_least;
    OneshotSender<Value> reply;
  };

  Task<void> read_region(GroupId group);

  ClusterService& service_;
  std::map<GroupId, std::vector<Read>> waiting_;  // each has a task that has not begun
};

}  // namespace patina::cluster
