// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// GetBatcher: single reads that become ready together share one RPC for each region.
//
// Reads that waited for the same batch of timestamps wake in the same round of the executor, so
// they can be grouped without any added delay. A batch reads at the newest of their timestamps.
// Each read could have received that timestamp itself, so the reads stay linearizable. A
// transaction must read at its own start timestamp, and so cannot use this class.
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

  // The channel closes without a value if there is no other read to batch with, the key is locked,
  // the value is large, or the RPC fails. The caller then sends an ordinary Get.
  OneshotReceiver<Value> get(const std::string& key, mvcc::Timestamp at_least);

 private:
  struct Read {
    std::string key;
    mvcc::Timestamp at_least;
    OneshotSender<Value> reply;
  };

  Task<void> read_region(GroupId group);

  ClusterService& service_;
  // The waiting reads of each region. For each entry, a read_region() task has been spawned but has
  // not started yet.
  std::map<GroupId, std::vector<Read>> waiting_;
};

}  // namespace patina::cluster
