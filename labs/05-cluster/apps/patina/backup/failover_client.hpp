// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// FailoverClient: talks to one of the given nodes, and repeats its work on the next if that fails.
//
// Interface:
//   nodes.retry(work)      until it succeeds, fails for good, or no node has served for a minute
//   nodes.run(words)       within `work`: one command. An error reply is a failure
//   nodes.insist(words)    both, for one command
//   nodes.cluster_id()     once a node has served
// REQUIRES: `work` is idempotent. A retry has a new connection, and so no open transaction.
// Invariant: all nodes that it uses have the same cluster id.
// Lifetime: options and guards outlive it. Thread rule: one thread.
#pragma once

#include "backup_io.hpp"

#include <functional>

namespace patina::app {

class FailoverClient {
 public:
  using Answer = Result<resp::Reply, CommandFailure>;

  FailoverClient(const BackupOptions& options, const access::Guards& guards)
      : options_(options), guards_(guards) {}

  BackupStep retry(const std::function<BackupStep()>& work);
  Answer run(const resp::Words& words);
  Answer insist(const resp::Words& words);
  std::uint64_t cluster_id() const { return cluster_id_; }

 private:
  const std::string& server() const { return options_.servers[turn_ % options_.servers.size()]; }
  BackupStep connect();

  const BackupOptions& options_;
  const access::Guards& guards_;
  std::optional<resp::Client> client_;
  std::size_t turn_ = 0;
  std::uint64_t cluster_id_ = 0;
  bool is_worth_waiting_ = false;  // a node has served, or has said that it may later
};

}  // namespace patina::app
