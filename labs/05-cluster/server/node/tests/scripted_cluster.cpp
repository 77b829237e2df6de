// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/tests/scripted_cluster.hpp>

#include <server/resp/inline_command.hpp>
#include <server/resp/pipeline.hpp>
#include <server/resp/tests/kept_id.hpp>

#include <algorithm>
#include <sstream>

namespace testkit::cluster {
namespace {

void as_in_the_program(NodeConfig& config) {
  config.patience = {};
  config.keep_versions = {};
  config.scrub_bytes = 0;
  config.flush_rows = UINT64_MAX;
  config.rpc.batch_bytes = small_message_bytes / 2;
  config.rpc.batch_rows = 64;
}

}  // namespace

bool ScriptedCluster::Exchange::has_error() const {
  return std::ranges::any_of(replies, [](const auto& reply) { return reply.starts_with('-'); });
}

ScriptedCluster::ScriptedCluster(sim::Run& run) : FaultyCluster(run, 3, as_in_the_program) {
  settle();
  split("c");
  split("h");
  settle();
  std::vector<NodeId> followers = nearby = members();
  for (const auto& group : node(NodeId{1})->status().groups)
    std::erase(followers, group.raft.leader);
  check(!followers.empty(), "a node leads nothing");
  distant = followers.back();
  std::erase(nearby, distant);
  for (const NodeId id : members()) ask(id, "MSET a 0 d 0 k 0");
}

void ScriptedCluster::set_distance(sim::Duration delay) {
  for (const NodeId id : nearby) {
    world().set_link(actor(id), actor(distant), {delay, delay});
    world().set_link(actor(distant), actor(id), {delay, delay});
  }
}

void ScriptedCluster::start(NodeId id, const Client& task) {
  finish(id, [&](Host& up) -> Task<void> { co_return up.run(task(up)); });
}

Task<ScriptedCluster::Exchange> ScriptedCluster::send(Host& host, std::string script) {
  const int connection = ++connections_;
  patina::resp::Pipeline pipeline(host.front().session(connection), host.front().batcher());
  if (const std::optional<sim::Time> end = std::exchange(input_ends, std::nullopt)) {
    const auto has_ended = [this, end] { return world().now() >= *end; };
    const patina::cluster::NodeHealth& health = host.node()->service().asker().health();
    pipeline.abandon_by(std::make_shared<patina::resp::Abandonment>(has_ended, &health),
                        host.front().abandoning());
  }
  patina::KeptId kept;
  Exchange exchange;
  exchange.sent = world().now();
  std::istringstream lines(script + "; SLEEP 0");
  for (std::string line; std::getline(lines, line, ';');) {
    auto words = patina::resp::split_inline(line).value_or(patina::resp::Words{"unbalanced"});
    const bool sleeps = words.front() == "SLEEP";
    while (sleeps ? !pipeline.is_empty() : !pipeline.wants_more()) {
      std::vector<std::string> replies = co_await pipeline.step();
      pipeline.release();
      if (pipeline.is_empty()) replies.back() = kept.reply(replies.back());
      exchange.replies.insert(exchange.replies.end(), replies.begin(), replies.end());
      exchange.answered = world().now();
    }
    if (sleeps)
      co_await patina::sleep_for(std::chrono::milliseconds(std::stoi(words[1])));
    else
      pipeline.push(kept.command(exchange.commands.emplace_back(std::move(words))));
  }
  host.front().disconnect(connection);
  co_return exchange;
}

ScriptedCluster::Exchange ScriptedCluster::ask(NodeId id, const std::string& script) {
  Exchange exchange;
  finish(id, [&](Host& up) -> Task<void> { exchange = co_await send(up, script); });
  return exchange;
}

}  // namespace testkit::cluster
