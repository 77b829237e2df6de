// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `patina node`: one node of the cluster on a machine. It ends in good order on a StopRequest:
// other nodes take over what it leads, and its rows go to SQLite.
#include "allocator.hpp"
#include "cli/addresses.hpp"
#include "cli/options.hpp"
#include "cli/stubs.hpp"
#include "disk_log.hpp"
#include "distance.hpp"
#include "drill.hpp"
#include "folder_watch.hpp"
#include "front.hpp"
#include "guards.hpp"
#include "log.hpp"
#include "measures.hpp"
#include "member_log.hpp"
#include "node_driver.hpp"
#include "offload/channel_offload.hpp"
#include "process_setup.hpp"
#include "stop_request.hpp"

#include <patina/storage/posix.hpp>
#include <server/net/asio_transport.hpp>
#include <server/net/descriptors.hpp>
#include <server/node/data_folder.hpp>
#include <server/node/node.hpp>
#include <server/observability/measured_offload.hpp>
#include <server/pd/zone_aware_planner.hpp>

#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <utility>
#include <vector>

namespace patina::app {
namespace {

Task<void> end_in_order(StopRequest& ending, cluster::Node& node, Front& front, int& kept_port) {
  co_await ending.wait();
  if (node.failure() && node.failure()->kind == cluster::NodeError::Kind::damaged_rows)
    kept_port = front.share_port();
  if (front.owes_removal()) co_await sleep_for(std::chrono::seconds(3));
  front.close();
  if (node.failure()) co_return;
  co_await node.hand_over();
  co_await front.drain();
}

// A larger budget gives each part of the node more by the same factor.
std::uint64_t share_of(const NodeOptions& options, std::uint64_t of_256_mib) {
  return of_256_mib / 256 * options.memory_mib;
}

// The nodes of the cluster are still missing in it.
cluster::NodeConfig config_of(const NodeOptions& options) {
  cluster::NodeConfig config;
  config.id = cluster::NodeId{options.id};
  config.cluster = options.cluster;
  config.seed = std::random_device{}();
  config.has_leases = options.has_leases;
  config.patience.fails_over_fast = true;
  config.joins = options.joins;
  config.keep_versions = std::chrono::seconds(options.keep_versions_s);
  config.scrub_bytes = 8 << 10;  // a tick, so 14 GiB a day
  cluster::MemoryLimits& memory = config.memory;
  for (std::uint64_t* const part :
       {&memory.flush_bytes, &memory.backlog_bytes, &memory.log_bytes, &memory.answer_bytes})
    *part = share_of(options, *part);
  memory.small_rows_bytes = share_of(options, 26 << 20);
  config.flush_rows = UINT64_MAX;  // their bytes decide
  if (options.reads == "here") config.reads_from = config.id;
  config.zone = options.zone;
  config.preferred_zone = options.preferred_zone;
  if (options.replicas > 0 || !options.zone.empty()) {
    config.planner = cluster::zone_aware_planner();
    if (options.replicas > 0) config.limits.replicas = options.replicas;
    config.limits.dead_after = std::chrono::seconds(options.dead_after_s);
  }
  return config;
}

std::string objection_to(const std::optional<Peers>& peers, const NodeOptions& options) {
  if (!peers || peers->count(cluster::NodeId{options.id}) == 0)
    return "--peers names each node once, this one too: 1=127.0.0.1:7001,...";
  if (options.joins && peers->size() < 2)
    return "--join needs --peers to name the nodes of the running cluster, and this one";
  if (options.replicas > peers->size())
    return "--replicas " + std::to_string(options.replicas) + " needs as many nodes, and --peers " +
           "names " + std::to_string(peers->size());
  if (!read_delays(options.delays))
    return "--delay gives nodes 0 to " + std::to_string(delay_ms_max) + " ms each: 2=5,3=15";
  return "";
}

int exit_code_of(const cluster::NodeError& error) {
  if (error.kind == cluster::NodeError::Kind::removed) return exit_done;
  return error.kind == cluster::NodeError::Kind::io ? exit_disk : exit_data;
}

std::string warning_about(const NodeOptions& options, const std::string& address,
                          const asio::ip::tcp::endpoint& at) {
  const bool is_name = !access::parse_address(address)->endpoint();
  if (!options.listen.empty() || !is_name || !at.address().is_loopback()) return "";
  return address + " resolves to " + at.address().to_string() + " here, which no other machine " +
         "reaches. If the peers are elsewhere, add --listen 0.0.0.0:" + std::to_string(at.port());
}

// What the flags come to, once they are checked.
struct Setup {
  const NodeOptions& options;
  cluster::NodeConfig config;
  Peers peers;
  asio::ip::tcp::endpoint listen, redis, http;
  const access::Guards& guards;
  storage::Directory& files;
  const Log& log;
  int& kept_port;  // the clients' port stays open between two boots; -1: it is not
};

using Outcome = Result<int, cluster::NodeError>;  // an exit code, or why the node has stopped

Task<void> tell_of_joining(const cluster::Node& node, const Log& log) {
  for (;;) {
    co_await sleep_for(std::chrono::seconds(10));
    if (!node.status().groups.empty()) co_return;
    log("still asking to join: no answer has come. Is a quorum of --peers up, and is this "
        "--id new? Answers for an id that is in use go to the other node");
  }
}

// One boot of the node. A repair of its rows takes another one.
Outcome serve(const Setup& setup, cluster::NodeConfig config, storage::SqliteEngine& sqlite) {
  const NodeOptions& options = setup.options;
  const Log& log = setup.log;
  asio::io_context io(1);
  NodeDriver driver(io);
  cluster::AsioTransport transport(io, {config.cluster, config.id}, log,
                                   setup.guards.credentials());
  for (const auto& [node, address] : setup.peers) transport.know(node, address);
  if (const auto listening = transport.listen(setup.listen); !listening.has_value())
    return end_log(exit_port, listening.error().what);

  mvcc::SystemTimeOfDay clock;
  auto executor = std::make_unique<Executor>(driver);
  auto syncs = channel_offload(*executor);
  auto flushes = channel_offload(*executor);
  seeing::MeasuredOffload measured_syncs(*syncs), measured_flushes(*flushes);
  const bool has_slow_disk = options.drill == Drill::disk;
  DelayedOffload disk(measured_syncs, std::chrono::milliseconds(has_slow_disk ? 200 : 0));
  Measures measures(options.id, std::chrono::milliseconds(options.slow_ms), log, measured_syncs,
                    measured_flushes);
  DelayedTransport delayed(transport, *executor, read_delays(options.delays).value_or(Delays()));
  cluster::Transport& network =
      options.delays.empty() ? static_cast<cluster::Transport&>(transport) : delayed;
  std::random_device random;
  config.boot_id = std::uniform_int_distribution<std::uint64_t>(1)(random);
  auto started = cluster::Node::start(
      config, {config.id, driver, clock, network, setup.files, disk, measured_flushes}, *executor,
      sqlite);
  if (!started.has_value()) return unexpected(started.error());
  cluster::Node& node = *started.value();
  node.on_address([&](cluster::NodeId id, const std::string& address) {
    if (!setup.peers.contains(id)) transport.know(id, address);
    if (id == config.id && address != config.address)
      log("this node joined at " + address + ". Others reach it here only if their --peers say so");
  });

  Front front(io, *executor, node, measures, *flushes, options.data);
  // Threads first, then tasks, and last what the tasks still refer to.
  const auto stop = [&] {
    syncs.reset();
    flushes.reset();
    executor.reset();
  };
  front.guard(setup.guards, log);
  const auto limits = access::connection_limits(10'000, node.config().nodes.size());
  transport.limit_strangers(limits.strangers);
  front.admit(limits, share_of(options, 32 << 20));
  const auto addresses = front.listen(setup.redis, setup.http, std::exchange(setup.kept_port, -1));
  if (!addresses.has_value()) {
    stop();
    return end_log(exit_port, addresses.error());
  }
  StopRequest ending(io, node, log);
  FolderWatch folder(std::filesystem::absolute(options.data), node);
  log("this is patina " PATINA_VERSION);
  log("node " + std::to_string(options.id) + " is up: " + addresses.value());
  executor->spawn(folder.run()).detach();
  executor->spawn(measures.watch_loop()).detach();
  executor->spawn(watch_members(node, log)).detach();
  executor->spawn(watch_releases(node, log)).detach();
  executor->spawn(watch_disk(node, log)).detach();
  executor->spawn(watch_certificates(options, log)).detach();
  executor->spawn(tell_of_joining(node, log)).detach();
  executor->spawn(run_drill(options.drill)).detach();
  executor->block_on(end_in_order(ending, node, front, setup.kept_port));
  folder.check();
  stop();
  if (node.failure()) return unexpected(*node.failure());
  return exit_done;
}

Outcome open_and_serve(const Setup& setup) {
  storage::SqliteOptions options;
  options.cache_kib = static_cast<int>(share_of(setup.options, 8 << 10));
  options.checkpoint_pages = 0;  // the Flusher makes them
  auto rows =
      cluster::open_rows(setup.config, setup.files, setup.options.data + "/rows.db", options);
  if (!rows.has_value()) return unexpected(rows.error());
  return serve(setup, setup.config, *rows.value());
}

// A disk that damages each new file at once is not worth another repair.
int serve_and_repair(const Setup& setup) {
  using Clock = std::chrono::steady_clock;
  for (int in_a_row = 1;; ++in_a_row) {
    const Clock::time_point began = Clock::now();
    const Outcome outcome = open_and_serve(setup);
    if (outcome.has_value()) return end_log(outcome.value());
    const cluster::NodeError& error = outcome.error();
    if (error.kind == cluster::NodeError::Kind::full)
      return end_log(exit_disk, error.what + ". Make room, then start this node again.");
    if (Clock::now() - began > std::chrono::seconds(10)) in_a_row = 1;
    if (error.kind != cluster::NodeError::Kind::damaged_rows || in_a_row > 5)
      return end_log(exit_code_of(error), error.what);
    // The engine's advice, after the semicolon, is for a file without replicas.
    setup.log(error.what.substr(0, error.what.rfind(';')) +
              ". The damaged file becomes rows.db.damaged, and the other nodes repair this one");
  }
}

}  // namespace

int run_node(const NodeOptions& options) {
  mind_stubs();
  set_up_process();
  return_large_blocks();
  cluster::NodeConfig config = config_of(options);
  const std::optional<Peers> peers = read_peers(options.peers);
  if (const std::string why = objection_to(peers, options); !why.empty())
    return complain(exit_usage, why);
  for (const auto& [node, address] : *peers) config.nodes.push_back(node);
  config.address = peers->at(config.id);
  std::vector<asio::ip::tcp::endpoint> ports;
  for (const std::string& text :
       {options.listen.empty() ? config.address : options.listen, options.redis, options.http}) {
    const auto port = read_address(text);
    if (!port) return complain(exit_usage, address_error(text));
    ports.push_back(*port);
  }
  const auto guards = guards_of(options, config, *peers);
  if (!guards.has_value()) return complain(exit_usage, guards.error());

  std::unique_ptr<storage::PosixDirectory> files;
  const storage::Errno opened = storage::PosixDirectory::open(options.data, files);
  const std::string cause(storage::name_of(opened));
  if (storage::is_full(opened))
    return complain(exit_disk, "the disk is full: make room for the data folder " + options.data);
  if (opened != storage::Errno::none)
    return complain(exit_data, "cannot open the data folder " + options.data + " (" + cause +
                                   "): make it first, or let --data name another one");
  hide_rows(options.data);
  const Log log(options.is_log_json);
  if (const std::string why = warning_about(options, config.address, ports[0]); !why.empty())
    log(why);
  int kept_port = -1;
  return serve_and_repair({options, config, *peers, ports[0], ports[1], ports[2], guards.value(),
                           *files, log, kept_port});
}

}  // namespace patina::app
