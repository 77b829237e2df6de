// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/node.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/mvcc/safepoint.hpp>
#include <patina/timer.hpp>
#include <server/node/bootstrap.hpp>
#include <server/node/rpc_dispatcher.hpp>
#include <server/raftstore/log_compactor.hpp>
#include <server/raftstore/ready_loop.hpp>

namespace patina::cluster {

// A part holds references only to parts above it. Calls in the other direction go through this
// struct: its GroupsPort, and the callbacks that it hands out.
struct Node::Parts final : GroupsPort {
  Parts(NodeConfig node_config, const Surroundings& env, Executor& executor,
        storage::SqliteEngine& sqlite, std::unique_ptr<NodeLog> node_log, LogUse use)
      : config(std::move(node_config)),
        day(env.clock, env.driver),
        log(std::move(node_log)),
        rows(sqlite),
        store{rows, {}, mvcc::safepoint_in(*rows.view())},
        groups(*log, std::move(use), raft_config(config), env.offload, *this),
        map_server(groups, work, day),
        flusher(rows, sqlite, *log, env.background, [this] { return compactor.begin_flush(); }),
        calls(env.transport, executor, env.driver),
        client(calls, executor, env.driver, config.nodes, config.patience),
        context{config, executor, env.driver, work, rows, store, groups, flusher, calls, client} {
    flusher.on_done([this] { on_flushed(); });
    client.read_from(config.reads_from);
    if (config.has_leases) map_server.door().use_leases(env.driver, lease_length(config));
  }

  void run() {
    calls.on_question([this](NodeId from, std::string question, Time) {
      return dispatcher.serve(from, std::move(question));
    });
    calls.on_message([this](NodeId from, std::string batch) { transport.receive(from, batch); });
    context.executor.spawn(ready_loop.run()).detach();
    context.executor.spawn(run_ticker()).detach();
    work.set();
  }

  // Ticks that a long pause has skipped are not made up for. The node has heard nothing meanwhile,
  // so a burst of them would start an election.
  Task<void> run_ticker() {
    Time next = context.driver.now();
    for (std::uint64_t ticks = 1; !failure; ++ticks) {
      next = std::max(next + config.tick, context.driver.now());
      co_await sleep_until(next);
      groups.tick();
      work.set();
      if (ticks % config.election_ticks == 0) transport.ping_all();
      if (config.planner && ticks % 20 == 0) tick_placement();
      if (ticks % 40 == 0) tick_leaders();
      if (ticks % 200 == 0 && rows.changes() > 0) flusher.flush();
    }
  }

  void tick_placement() {
    const Time now = context.driver.now();
    scheduler.tick(now);
    replicas.drop_retired(now);
    membership.check_leaderless();
    heartbeats.send_all();
  }

  void tick_leaders() {
    for (const auto& [group, replica] : replicas.all()) {
      if (!replica->serves()) continue;
      context.executor.spawn(replicas.report(group)).detach();
      splitter.check_size(group);
    }
  }

  void send(std::vector<Outgoing> messages) override { transport.send(std::move(messages)); }

  void apply(Committed committed) override {
    if (committed.group == map_group)
      map_server.apply(committed, *groups.find(map_group));
    else
      ready_loop.apply(committed);
    work.set();
  }

  void failed(const StorageError& error) override {
    fail(error.cause == storage::Errno::no_space, error.what);
  }

  void on_flushed() {
    if (const auto& error = flusher.failure()) return fail(error->is_full, error->what);
    compactor.end_flush(map_server.applied(), map_server.note());
  }

  void on_replica_removed(GroupId group) {
    compactor.forget(group);
    splitter.forget(group);
    heartbeats.forget(group);
  }

  // A disk error stops the node for good.
  void fail(bool is_full, const std::string& what) {
    if (failure) return;
    failure = NodeError{is_full ? NodeError::Kind::full : NodeError::Kind::io, what};
    ready_loop.stop();
    calls.close();
    if (on_failure) on_failure(*failure);
  }

  const NodeConfig config;
  SteadyDay day;
  Signal work;
  std::unique_ptr<NodeLog> log;
  storage::LayeredEngine rows;
  NodeStore store;
  Groups groups;
  MapServer map_server;
  Flusher flusher;
  Calls calls;
  ClusterService client;
  const StoreContext context;

  ReplicaSet replicas{context};
  SnapshotTransfer snapshots{context, replicas};
  Membership membership{context, replicas, snapshots,
                        [this](GroupId group) { on_replica_removed(group); }};
  Splitter splitter{context, replicas};
  RaftTransport transport{context, snapshots, membership};
  LogCompactor compactor{context, replicas, snapshots};
  ReadyLoop ready_loop{context, replicas, splitter, map_server.door()};
  Scheduler scheduler{context, map_server.door(), transport};
  RegionHeartbeats heartbeats{context, replicas, membership, splitter};
  RpcDispatcher dispatcher{
      context, {replicas, splitter, snapshots, membership, heartbeats, scheduler, map_server}};

  std::optional<NodeError> failure;
  std::function<void(const NodeError&)> on_failure;
};

Node::Started Node::start(NodeConfig config, Surroundings surroundings, Executor& executor,
                          storage::SqliteEngine& sqlite) {
  PATINA_ASSERT(config.id != raft::no_node, "a node has a number above zero");
  const auto notes = sqlite.notes();
  if (!notes.has_value()) return unexpected(NodeError{NodeError::Kind::io, notes.error().what});
  auto replayed = replay_log(surroundings.files, config.segment_bytes);
  if (!replayed.has_value()) return unexpected(std::move(replayed.error()));
  auto& [log, use, recovered] = replayed.value();
  auto parts = std::make_unique<Parts>(std::move(config), surroundings, executor, sqlite,
                                       std::move(log), std::move(use));
  if (auto error = claim_data(parts->config, notes.value(), !recovered.empty(), sqlite))
    return unexpected(std::move(*error));
  if (auto error = restore_replicas(parts->context, notes.value(), recovered, parts->map_server,
                                    parts->replicas))
    return unexpected(std::move(*error));
  parts->splitter.keep_recovered(std::move(recovered));
  parts->compactor.start();
  parts->run();
  return std::unique_ptr<Node>(new Node(std::move(parts)));
}

Node::Node(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}
Node::~Node() = default;

const NodeConfig& Node::config() const { return parts_->config; }
ClusterService& Node::service() { return parts_->client; }
std::unique_ptr<storage::View> Node::view() const { return parts_->rows.view(); }
std::vector<NodeId> Node::silent() const { return parts_->transport.silent(); }
Task<void> Node::hand_over() { return parts_->ready_loop.hand_over(); }
const std::optional<NodeError>& Node::failure() const { return parts_->failure; }
void Node::on_served(QuestionWatch::Hear hear) { parts_->dispatcher.on_served(std::move(hear)); }

void Node::on_failure(std::function<void(const NodeError&)> hear) {
  parts_->on_failure = std::move(hear);
}

NodeStatus Node::status() const {
  const Parts& parts = *parts_;
  NodeStatus status;
  status.id = parts.config.id;
  status.routes = parts.map_server.routes();
  status.log_segments = parts.log->segment() - parts.log->first_segment() + 1;
  status.rows_in_memory = parts.rows.changes();
  status.clock_ahead_ms = parts.day.drift_ms();
  for (const auto& [group, node] : parts.groups.all()) {
    GroupStatus& each = status.groups.emplace_back();
    each.group = group;
    each.raft = node->status();
    each.applied = each.durable = parts.map_server.applied();
    if (const Replica* const here = parts.replicas.find(group)) {
      each.region = here->region();
      each.applied = here->applied().index;
      each.durable = parts.compactor.durable(group);
    }
  }
  return status;
}

}  // namespace patina::cluster
