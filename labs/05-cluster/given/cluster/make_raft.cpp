// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/cluster/make_raft.hpp>

#include <patina/raft/raft.hpp>

namespace patina::cluster {

std::unique_ptr<raft::Node> make_raft(const raft::Config& config, const raft::Restored& restored) {
  return std::make_unique<raft::Raft>(config, restored);
}

}  // namespace patina::cluster
