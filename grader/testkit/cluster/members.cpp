// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/members.hpp>

namespace testkit::cluster {

patina::cluster::NodeConfig config_of(NodeId id, std::uint64_t nodes) {
  patina::cluster::NodeConfig config;
  config.id = id;
  for (std::uint64_t i = 1; i <= nodes; ++i) config.nodes.push_back(NodeId{i});
  config.seed = id.value();
  config.flush_rows = 64;  // small, so that flushes, log truncations and restarts overlap
  config.segment_bytes = 16 << 10;
  config.patience.request = 3s;
  config.patience.attempt = 300ms;
  return config;
}

Member::Member(Surroundings& around, Executor& executor, const patina::cluster::NodeConfig& config)
    : id_(around.id), executor_(executor), vfs_(around.files, {around.id.value(), {}}) {
  patina::storage::SqliteOptions options;
  options.vfs = &vfs_;
  auto sqlite = patina::storage::SqliteEngine::open("rows.db", options);
  if (!sqlite.has_value()) {
    why = sqlite.error().what;
    return;
  }
  sqlite_ = std::move(sqlite.value());
  auto node = patina::cluster::Node::start(config, around, executor, *sqlite_);
  if (!node.has_value()) {
    why = node.error().what;
    return;
  }
  node_ = std::move(node.value());
}

void Member::run(Task<void> client) {
  if (node_) executor_.spawn(std::move(client)).detach();
}

testkit::cluster::Nodes<Member>::Start members(
    std::uint64_t count, std::function<void(patina::cluster::NodeConfig&)> tune) {
  tell_payload = tell_node_payload;
  return [count, tune](Surroundings& around, Executor& executor) {
    patina::cluster::NodeConfig config = config_of(around.id, count);
    if (tune) tune(config);
    return std::make_unique<Member>(around, executor, config);
  };
}

}  // namespace testkit::cluster
