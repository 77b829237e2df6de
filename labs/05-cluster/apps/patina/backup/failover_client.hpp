// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// FailoverClient: sends commands to one of the given nodes. If that node fails, the client repeats
// its work on the next node.
//
// Interface:
//   nodes.retry(work)      repeats `work` until it succeeds or fails permanently, or until no node
//                          has served it for a minute
//   nodes.run(words)       sends one command; call it within `work`. It returns a CommandFailure
//                          for an error reply
//   nodes.insist(words)    sends one command with retries: run() inside retry()
//   nodes.cluster_id()     known once a node has answered
// REQUIRES: `work` is idempotent. A retry has a new connection, and so no open transaction.
// Invariant: all nodes that it uses have the same cluster id.
// Lifetime: `options` and `guards` must outlive the client. Thread rule: one thread.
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
  bool is_worth_waiting_ = false;  // some node has answered, even if only with "try later"
};

}  // namespace patina::app
