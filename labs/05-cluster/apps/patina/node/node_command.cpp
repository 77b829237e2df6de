// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `patina node`: one node of the cluster on a machine. It ends in good order on SIGTERM and SIGINT:
// other nodes take over what it leads, and its rows go to SQLite.
#include "cli/addresses.hpp"
#include "cli/options.hpp"
#include "cli/stubs.hpp"
#include "drill.hpp"
#include "front.hpp"
#include "guards.hpp"
#include "log.hpp"
#include "measures.hpp"
#include "member_log.hpp"

#include <patina/async/thread_offload.hpp>
#include <patina/storage/posix.hpp>
#include <server/net/asio_transport.hpp>
#include <server/net/descriptors.hpp>
#include <server/node/node.hpp>
#include <server/observability/measured_offload.hpp>
#include <server/pd/replica_planner.hpp>
#include <server/raftstore/signal.hpp>

#include <asio/signal_set.hpp>

#include <chrono>
#include <csignal>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <utility>

namespace patina::app {
namespace {

// Ready when the process is told to end, or when the node has failed.
class Ending {
 public:
  Ending(asio::io_context& io, cluster::Node& node) : signals_(io, SIGINT, SIGTERM) {
    signals_.async_wait([this](const asio::error_code& error, int) {
      if (!error) work_.set();
    });
    node.on_failure([this](const cluster::NodeError&) { work_.set(); });
  }
  cluster::Signal::Wait wait() { return work_.wait(); }

 private:
  asio::signal_set signals_;
  cluster::Signal work_;
};

Task<void> end_in_order(Ending& ending, cluster::Node& node, Front& front) {
  co_await ending.wait();
  front.close();
  if (!node.failure()) co_await node.hand_over();
}

// The nodes of the cluster are still missing in it.
cluster::NodeConfig config_of(const NodeOptions& options) {
  cluster::NodeConfig config;
  config.id = cluster::NodeId{options.id};
  config.cluster = options.cluster;
  config.seed = std::random_device{}();
  config.has_leases = options.has_leases;
  if (options.reads == "here") config.reads_from = config.id;
  if (options.replicas > 0) {
    config.planner = cluster::replica_planner();
    config.limits.replicas = options.replicas;
    config.limits.dead_after = std::chrono::seconds(options.dead_after_s);
  }
  return config;
}

std::string objection_to(const std::optional<Peers>& peers, const NodeOptions& options) {
  if (!peers || peers->count(cluster::NodeId{options.id}) == 0)
    return "--peers names each node once, this one too: 1=127.0.0.1:7001,...";
  if (options.replicas > peers->size())
    return "--replicas " + std::to_string(options.replicas) + " needs as many nodes, and --peers " +
           "names " + std::to_string(peers->size());
  return "";
}

int exit_code_of(const cluster::NodeError& error) {
  const bool is_disk =
      error.kind == cluster::NodeError::Kind::full || error.kind == cluster::NodeError::Kind::io;
  return is_disk ? exit_disk : exit_data;
}

std::string advice_for(const cluster::NodeError& error) {
  return error.kind == cluster::NodeError::Kind::full ? " Make room, then start this node again."
                                                      : "";
}

}  // namespace

int run_node(const NodeOptions& options) {
  mind_stubs();
  cluster::NodeConfig config = config_of(options);
  const std::optional<Peers> peers = read_peers(options.peers);
  if (const std::string why = objection_to(peers, options); !why.empty())
    return complain(exit_usage, why);
  for (const auto& [node, address] : *peers) config.nodes.push_back(node);
  const auto listen = read_address(options.listen.empty() ? peers->at(config.id) : options.listen);
  const auto redis = read_address(options.redis);
  const auto http = read_address(options.http);
  if (!listen || !redis || !http)
    return complain(exit_usage, "an address is HOST:PORT, as in 127.0.0.1:7001");
  const auto guards = guards_of(options, config, *peers);
  if (!guards.has_value()) return complain(exit_usage, guards.error());

  std::unique_ptr<storage::PosixDirectory> files;
  if (storage::PosixDirectory::open(options.data, files) != storage::Errno::none)
    return complain(exit_data, "cannot open the data folder " + options.data +
                                   ": make it first, or let --data name another one");
  auto sqlite = storage::SqliteEngine::open(options.data + "/rows.db");
  if (!sqlite.has_value()) return complain(exit_data, sqlite.error().what);

  const Log log(options.is_log_json);
  asio::io_context io(1);
  AsioDriver driver(io);
  cluster::AsioTransport transport(io, {config.cluster, config.id}, log, guards->credentials());
  for (const auto& [node, address] : *peers)
    if (const auto at = read_address(address)) transport.know(node, *at);
  if (const auto listening = transport.listen(*listen); !listening.has_value())
    return complain(exit_port, listening.error().what);
  mvcc::SystemTimeOfDay clock;
  auto executor = std::make_unique<Executor>(driver);
  auto syncs = std::make_unique<ThreadOffload>(*executor, 0);
  auto flushes = std::make_unique<ThreadOffload>(*executor, 0);
  seeing::MeasuredOffload measured_syncs(*syncs), measured_flushes(*flushes);
  const bool has_slow_disk = options.drill == Drill::disk;
  DelayedOffload disk(measured_syncs, std::chrono::milliseconds(has_slow_disk ? 200 : 0));
  Measures measures(options.id, std::chrono::milliseconds(options.slow_ms), log, measured_syncs,
                    measured_flushes);
  auto started = cluster::Node::start(
      config, {config.id, driver, clock, transport, *files, disk, measured_flushes}, *executor,
      *sqlite.value());
  if (!started.has_value()) return complain(exit_code_of(started.error()), started.error().what);
  cluster::Node& node = *started.value();
  Front front(io, *executor, node, measures, *flushes);
  // Threads first, then tasks, and last what the tasks still refer to.
  const auto stop = [&] {
    syncs.reset();
    flushes.reset();
    executor.reset();
  };
  front.guard(guards.value(), log);
  front.admit(access::clients_max(10'000));
  const auto addresses = front.listen(*redis, *http);
  if (!addresses.has_value()) {
    stop();
    return complain(exit_port, addresses.error());
  }
  log("node " + std::to_string(options.id) + " is up: " + addresses.value());

  executor->spawn(measures.watch_loop()).detach();
  executor->spawn(watch_members(node, log)).detach();
  executor->spawn(run_drill(options.drill)).detach();
  Ending ending(io, node);
  executor->block_on(end_in_order(ending, node, front));
  stop();
  if (!node.failure()) return exit_done;
  return complain(exit_code_of(*node.failure()),
                  node.failure()->what + advice_for(*node.failure()));
}

}  // namespace patina::app
