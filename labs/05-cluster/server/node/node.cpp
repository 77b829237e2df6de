// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/node.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/timer.hpp>
#include <server/node/bootstrap.hpp>
#include <server/node/data_folder.hpp>
#include <server/node/group_status.hpp>
#include <server/node/periods.hpp>
#include <server/node/reachability.hpp>
#include <server/node/rpc_dispatcher.hpp>
#include <server/node/surveyor.hpp>
#include <server/pd/gc_worker.hpp>
#include <server/pd/node_changes.hpp>
#include <server/raftstore/disk_error.hpp>
#include <server/raftstore/log_compactor.hpp>
#include <server/raftstore/ready_loop.hpp>
#include <server/raftstore/scrubber.hpp>

namespace patina::cluster {

// The components of a node. Each holds references only to components that are declared before it.
// To call a later component, it goes through this struct: either through the GroupsPort interface,
// or through a callback that this struct has given it.
struct Node::Parts final : GroupsPort {
  Parts(NodeConfig node_config, const Surroundings& env, Executor& executor,
        storage::SqliteEngine& sqlite, DataFolder& folder)
      : config(std::move(node_config)),
        day(env.clock, env.driver),
        files(env.files),
        disk(std::move(folder.disk)),
        identity(std::move(folder.identity)),
        log(std::move(folder.log)),
        rows(sqlite),
        store{rows, {}, folder.safepoint, config.rpc},
        groups(*log, std::move(folder.use), first_raft_config(config, identity->state().founders),
               env.offload, *this),
        map_server(groups, work, day),
        flusher(rows, sqlite, *log, *disk, [this] { return compactor.begin_flush(); }),
        calls(env.transport, executor, env.driver),
        client(calls, executor, env.driver, config.nodes, config.patience),
        context{config, executor, env.driver, work, rows, store, groups, flusher, calls, client} {
    flusher.on_done([this] { on_flushed(); });
    identity->on_error([this](const NodeError& error) { fail(error); });
    store.answer_bytes_max = config.memory.answer_bytes;
    store.is_backlogged = [this] {
      const std::uint64_t extra =
          std::min<std::uint64_t>(rows.small_bytes(), config.memory.small_rows_bytes);
      return backlog_bytes() >= config.memory.backlog_bytes + extra;
    };
    // A storage error is reported while an RPC is being served. fail() closes Calls, which must not
    // happen before that RPC has ended. So call fail() later, from a task of its own.
    store.on_error = [this](const storage::EngineError& error) {
      context.executor.spawn(fail_soon(error)).detach();
    };
    client.read_from(config.reads_from);
    client.set_limits(config.rpc);
    if (config.has_leases) map_server.door().use_leases(env.driver, lease_length(config));
  }

  void run() {
    calls.on_question([this](NodeId from, std::string question, Time) {
      if (question == survey_tag) return surveyor.answer(!gate.is_stranger(from));
      if (!gate.may_ask(from, question)) return gate.probes().turn_away(from);
      return dispatcher.serve(from, std::move(question));
    });
    calls.on_message([this](NodeId from, std::string batch) {
      if (!gate.is_stranger(from)) transport.receive(from, batch);
    });
    context.executor.spawn(ready_loop.run()).detach();
    context.executor.spawn(run_ticker()).detach();
    if (!roster.has_joined()) context.executor.spawn(join()).detach();
    if (config.keep_versions.count() > 0) context.executor.spawn(gc_worker.run()).detach();
    gate.tick();
    work.set();
  }

  Task<void> join() {
    const std::string refusal = co_await roster.join();
    if (!refusal.empty()) fail({NodeError::Kind::foreign, "cannot join: " + refusal});
  }

  std::uint64_t backlog_bytes() const {
    return rows.bytes() + rows.frozen_bytes() + store.proposed_bytes;
  }

  // Ticks that were missed during a long pause are dropped. The node has received no heartbeats in
  // that time, so catching up on the ticks would start a needless election.
  Task<void> run_ticker() {
    Time next = context.driver.now();
    for (std::uint64_t ticks = 1; !failure; ++ticks) {
      next = std::max(next + config.tick, context.driver.now());
      co_await sleep_until(next);
      groups.tick();
      work.set();
      roster.update();
      gate.tick();
      if (config.scrub_bytes > 0) scrubber.step(config.scrub_bytes);
      disk->tick(groups.syncs(), store.is_backlogged());
      if (disk->must_hand_over()) ready_loop.transfer_leaders();
      if (ticks % config.election_ticks == 0) transport.ping_all();
      if (ticks % outage_period_ticks == 0) reachability.note_outage();
      if (ticks % members_period_ticks == 0) tick_members();
      if (config.planner && ticks % placement_period_ticks == 0) tick_placement();
      if (ticks % leaders_period_ticks == 0) tick_leaders();
      if (ticks % flush_period_ticks == 0 && rows.changes() > 0) flusher.flush();
      if (ticks % witness_period_ticks == 0) gate.save();
    }
  }

  void tick_members() {
    receiver.drop_abandoned();
    node_changes.tick();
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
    if (map_server.is_stuck())
      store.on_error({"the placement driver's log has an entry of another program's version"});
    work.set();
  }

  void failed(const StorageError& error) override { fail(disk_error(error)); }

  void on_flushed() {
    if (const auto& error = flusher.failure()) return fail(*error);
    compactor.end_flush(map_server.applied(), map_server.note(),
                        log->segment() - log->first_segment() + 1);
  }

  void on_replica_removed(GroupId group) {
    compactor.forget(group);
    splitter.forget(group);
    heartbeats.forget(group);
  }

  Task<void> fail_soon(storage::EngineError error) {
    fail(error);
    co_return;
  }

  void fail(const storage::EngineError& error) {
    if (failure) return;
    bool is_possible = can_repair(config);
    for (const auto& [group, replica] : replicas.all())
      if (replica->members().is_voter(config.id) && replica->members().voters.size() < 3)
        is_possible = false;
    fail(plan_repair(error_of(error), is_possible, files));
  }

  // An error stops the node for good.
  void fail(const NodeError& error) {
    if (failure) return;
    failure = error;
    ready_loop.stop();
    calls.close();
    if (on_failure) on_failure(*failure);
  }

  NodeConfig config;  // the roster updates config.nodes
  SteadyDay day;
  Signal work;
  storage::Directory& files;
  std::unique_ptr<DiskWatch> disk;
  std::unique_ptr<IdentityFile> identity;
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
  SnapshotSender sender{context, replicas};
  SnapshotReceiver receiver{context, replicas, files, *disk};
  Membership membership{context, replicas, receiver,
                        [this](GroupId group) { on_replica_removed(group); }};
  Splitter splitter{context, replicas};
  Scrubber scrubber{store};
  PeerGate gate{context, *identity, *log, [this](const NodeError& error) { fail(error); }};
  RaftTransport transport{context, sender, membership, gate};
  LogCompactor compactor{context, replicas, sender};
  ReadyLoop ready_loop{context, replicas, splitter, map_server.door(), transport};
  Roster roster{context, config.nodes, *identity, map_server, transport};
  NodeChanges node_changes{context, roster, map_server, transport};
  GcWorker gc_worker{context, map_server.door()};
  Scheduler scheduler{context, map_server.door(), transport, roster};
  RegionHeartbeats heartbeats{context, replicas, membership, splitter};
  Surveyor surveyor{context, replicas, *disk, gate, transport, roster};
  Reachability reachability{context, map_server, transport, *disk};
  RpcDispatcher::Handlers handlers{replicas,  splitter,   receiver, membership, heartbeats,
                                   scheduler, map_server, gate,     roster};
  RpcDispatcher dispatcher{context, handlers};

  std::optional<NodeError> failure;
  std::function<void(const NodeError&)> on_failure;
};

Node::Started Node::start(NodeConfig config, Surroundings surroundings, Executor& executor,
                          storage::SqliteEngine& sqlite) {
  PATINA_ASSERT(config.id != raft::no_node, "a node has a number above zero");
  PATINA_ASSERT(!config.joins || config.boot_id != 0, "a node that joins has an identity");
  Result<DataFolder, NodeError> folder = open_data_folder(config, surroundings, sqlite);
  const bool is_repairable = can_repair(config);
  if (!folder.has_value())
    return unexpected(plan_repair(std::move(folder.error()), is_repairable, surroundings.files));
  auto parts = std::make_unique<Parts>(std::move(config), surroundings, executor, sqlite, *folder);
  std::optional<NodeError> error;
  if (parts->roster.has_joined())
    error = restore_replicas(parts->context, folder->notes, folder->recovered, parts->map_server,
                             parts->replicas);
  if (error) {
    drop_frames(surroundings.transport);
    return unexpected(plan_repair(std::move(*error), is_repairable, surroundings.files));
  }
  parts->splitter.keep_recovered(std::move(folder->recovered));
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
const std::optional<NodeError>& Node::failure() const { return parts_->failure; }
void Node::on_served(QuestionWatch::Hear hear) { parts_->dispatcher.on_served(std::move(hear)); }
LogExtent Node::log_extent() const { return parts_->log->extent(); }
void Node::fail(const NodeError& error) { parts_->fail(error); }
Task<std::string> Node::check_health() { return parts_->reachability.check_health(); }

Task<void> Node::hand_over() {
  co_await parts_->ready_loop.hand_over();
  parts_->gate.save();
  static_cast<void>(co_await parts_->identity->saved());
}

Task<Result<bool, mvcc::Unreachable>> Node::remove(NodeId id) { return parts_->roster.remove(id); }

Task<ReplicaSurvey> Node::survey() { return parts_->surveyor.survey(); }

void Node::on_address(std::function<void(NodeId, const std::string&)> hear) {
  parts_->roster.on_address(std::move(hear));
}

void Node::on_failure(std::function<void(const NodeError&)> hear) {
  parts_->on_failure = std::move(hear);
}

NodeStatus Node::status() const {
  const Parts& parts = *parts_;
  NodeStatus status;
  status.id = parts.config.id;
  status.cluster_name = parts.config.cluster;
  status.routes = parts.map_server.routes();
  status.zones = parts.map_server.zones();
  status.log_segments = parts.log->segment() - parts.log->first_segment() + 1;
  status.rows_in_memory = parts.rows.changes();
  status.clock_ahead_ms = parts.day.drift_ms();
  status.safepoint = parts.store.safepoint;
  status.slow_sync_ms = parts.surveyor.slow_sync_ms();
  status.is_disk_hung = parts.disk->is_hung();
  status.backlog_bytes = parts.backlog_bytes();
  status.groups = group_statuses(parts.groups, parts.replicas, parts.map_server, parts.compactor);
  status.repairing = count_repairs(status, parts.config);
  status.under_replicated = count_under_replicated(status, parts.config, silent());
  parts.gate.describe(status);
  return status;
}

}  // namespace patina::cluster
