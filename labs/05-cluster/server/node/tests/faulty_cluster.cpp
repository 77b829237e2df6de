// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/tests/faulty_cluster.hpp>

#include <testkit/cluster/frame_payload.hpp>

namespace testkit::cluster {

namespace {

using patina::cluster::GroupId;
using patina::cluster::GroupStatus;
using patina::cluster::NodeStatus;

// A frame ends with the message that fills it, so it can exceed its limit by one message.
constexpr std::size_t frame_bytes_max = 2 * small_message_bytes;
// A request that is admitted just below the backlog limit can count twice: once as a proposal, and
// once as rows. So the backlog may exceed that limit.
constexpr std::size_t backlog_bytes_max = 2 * small_backlog_bytes + 4 * small_message_bytes;

// Records the largest frame that was sent. It is global, because an observer must outlive the
// simulated world that it watches.
struct LargestFrame final : sim::Observer {
  void before(const sim::Event& event) override {
    if (event.kind != sim::EventKind::send || (*event.payload)->bytes() <= bytes) return;
    bytes = (*event.payload)->bytes();
    number = event.number;
  }
  std::size_t bytes = 0;
  std::uint64_t number = 0;
} largest_frame;

Task<void> ask_to_remove(Host& host, NodeId id, Machine& machine) {
  const auto is_removed = co_await host.node()->remove(id);
  if (is_removed.has_value() && is_removed.value()) machine.is_removed = true;
  co_await patina::sleep_for(200ms);
  host.is_removing = false;
}

Task<void> run_and_tell(Task<void> task, std::shared_ptr<bool> is_done) {
  co_await std::move(task);
  *is_done = true;
}

Task<void> split_until_done(Host& host, std::string key) {
  patina::cluster::ClusterService& service = host.node()->service();
  for (bool is_done = false; !is_done;) {
    const auto regions = co_await service.split(key);
    is_done = regions.has_value();
  }
}

}  // namespace

FaultyCluster::FaultyCluster(sim::Run& run, std::uint64_t founders, Tune tune,
                             std::uint64_t started)
    : notes(run),
      founders_(founders),
      tune_(std::move(tune)),
      nodes_(run.world(),
             [this](Surroundings& around, Executor& executor) { return start(around, executor); }) {
  tell_payload = tell_node_payload;
  largest_frame.bytes = 0;
  world().watch(largest_frame);
  // Create all nodes, but keep them down: a node that starts greets its peers, which must exist.
  for (std::uint64_t i = 0; i < founders; ++i) world().crash(actor(nodes_.add()));
  for (const NodeId id : nodes_.ids()) machines_[id].peers = nodes_.ids();
  for (std::uint64_t i = 1; i <= (started == 0 ? founders : started); ++i) restart(NodeId{i});
}

std::unique_ptr<Host> FaultyCluster::start(Surroundings& around, Executor& executor) {
  if (machines_.empty()) return nullptr;
  Machine& own = machine(around.id);
  NodeConfig config = config_of(around.id, founders_);
  config.nodes = own.peers;
  config.joins = own.joins;
  if (own.joins) config.address = "n" + to_string(around.id) + ":1";
  const std::string boot = "boot/" + to_string(around.id) + "/" + std::to_string(++own.starts);
  config.boot_id = world().stream(boot).next() | 1;
  config.seed = config.boot_id;
  config.patience.request = 1500ms;
  config.patience.fails_over_fast = true;
  config.keep_versions = 1s;
  config.scrub_bytes = 1024;
  config.rpc = {small_batch_bytes, 8, small_message_bytes, 96 * small_batch_bytes};
  config.memory = {12 * small_batch_bytes, small_backlog_bytes, 32 * small_batch_bytes,
                   16 * small_batch_bytes};
  if (tune_) tune_(config);
  return std::make_unique<Host>(around, executor, config, own, world());
}

NodeId FaultyCluster::join() {
  std::vector<NodeId> peers;
  for (const auto& [id, each] : machines_)
    if (!each.is_removed) peers.push_back(id);
  const NodeId id = peers.emplace_back(world().actors() + 1);
  machines_[id].peers = std::move(peers);
  machines_[id].joins = true;
  return nodes_.add();
}

// Crashes the node. The invariants count it as dead only 200 ms later, because a leader that probed
// it just before the crash may still make a membership change that relies on it.
void FaultyCluster::lose(NodeId id) {
  world().crash(actor(id));
  run_for(200ms);
  redundancy_.dead.insert(id);
}

void FaultyCluster::restart(NodeId id, std::function<void(Directory&)> change) {
  redundancy_.dead.erase(id);
  world().crash(actor(id));
  if (change) {
    world().set_disk(actor(id), {});
    world().crash_at_write(actor(id), 0);
    world().crash_at_sync(actor(id), 0);
    machine(id).before_start = std::move(change);
  }
  world().run_for(1ms);  // RPC ids come from the clock, so two starts must differ in time
  world().restart(actor(id));
  world().run_for(0ms);
}

patina::cluster::Node* FaultyCluster::node(NodeId id) const {
  return host(id) == nullptr ? nullptr : host(id)->node();
}

std::vector<NodeId> FaultyCluster::members() const {
  std::vector<NodeId> ids;
  for (const auto& [id, each] : machines_)
    if (!each.is_refused && !each.is_leaving) ids.push_back(id);
  return ids;
}

NodeId FaultyCluster::leader(GroupId group) const {
  for (const GroupStatus& each : node(members().front())->status().groups)
    if (each.group == group) return each.raft.leader;
  return patina::raft::no_node;
}

patina::mvcc::Timestamp FaultyCluster::safepoint() const {
  patina::mvcc::Timestamp latest;
  for (const NodeId id : members())
    if (node(id) != nullptr) latest = std::max(latest, node(id)->status().safepoint);
  return latest;
}

void FaultyCluster::run_for(sim::Duration time) {
  for (sim::Duration passed{}; passed < time; passed += 100ms) {
    for (std::uint64_t id = 1; id <= machines_.size(); ++id) tend(NodeId{id});
    world().run_for(100ms);
    if (!notes.broken.empty()) notes.run.fail("cluster.client", notes.broken);
    if (largest_frame.bytes > frame_bytes_max)
      notes.run.fail("cluster.frame-bytes",
                     "a frame has " + std::to_string(largest_frame.bytes) + " bytes",
                     {largest_frame.number});
  }
}

void FaultyCluster::run_until(const std::string& what, const std::function<bool()>& is_so,
                              sim::Duration limit) {
  const std::uint64_t since = world().events();
  for (const sim::Time end = world().now() + limit; !is_so(); run_for(100ms))
    if (world().now() >= end || world().is_over())
      notes.run.fail_in_vain("cluster.progress", "it never happens that " + what + describe(),
                             since);
}

void FaultyCluster::settle() {
  run_until("all members vote in all groups", [this] { return is_whole(); });
  std::map<GroupId, patina::raft::Index> commits;
  for (const NodeId id : members())
    for (const GroupStatus& each : node(id)->status().groups)
      commits[each.group] = std::max(commits[each.group], each.raft.commit);
  run_until("all replicas catch up", [&] {
    if (!is_whole()) return false;
    for (const NodeId id : members())
      for (const GroupStatus& each : node(id)->status().groups)
        if (each.applied < commits[each.group]) return false;
    return true;
  });
}

void FaultyCluster::finish(NodeId id, const Client& task) {
  const auto is_done = std::make_shared<bool>(false);
  std::uint64_t started_in = 0;
  run_until("a task in node " + to_string(id) + " ends", [&] {
    if (*is_done) return true;
    if (node(id) != nullptr && std::exchange(started_in, machine(id).starts) != machine(id).starts)
      nodes_.act(id, [&](Host& up) { up.run(run_and_tell(task(up), is_done)); });
    return false;
  });
}

void FaultyCluster::split(const std::string& key) {
  finish(members().front(), [&](Host& up) { return split_until_done(up, key); });
}

void FaultyCluster::tend(NodeId id) {
  Machine& own = machine(id);
  for (std::optional<Stall>* const stall : {&own.log_stall, &own.background_stall})
    if (*stall && (*stall)->until && world().now() >= *(*stall)->until) stall->reset();
  Host* const up = host(id);
  if (up == nullptr || world().is_paused(actor(id))) return;
  if (up->failure()) return on_failure(id, *up);
  const NodeStatus status = up->node()->status();
  const auto stays = [](const auto& each) { return !each.second.is_leaving; };
  const auto staying = static_cast<std::size_t>(std::ranges::count_if(machines_, stays));
  redundancy_.check(notes.run, status, std::min(staying, up->node()->config().limits.replicas));
  if (const std::uint64_t bytes = status.backlog_bytes; bytes > backlog_bytes_max)
    notes.run.fail("cluster.backlog-bytes", "node " + to_string(id) + " has a backlog of " +
                                                std::to_string(bytes) + " bytes");
  const bool needs_client = client && !std::exchange(up->has_client, true);
  if (needs_client || up->log_work.is_due() || up->background_work.is_due())
    nodes_.act(id, [&](Host& it) {
      it.log_work.release();
      it.background_work.release();
      if (needs_client) it.run(client(it));
    });
  if (!own.is_leaving && !own.may_be_refused) remove_leaving(id);
}

void FaultyCluster::on_failure(NodeId id, const Host& failed) {
  using Kind = NodeError::Kind;
  if (!tends_failures) return;
  Machine& own = machine(id);
  const NodeError error = *failed.failure();
  // open_rows() reports a file that cannot be opened as `foreign`. A later start may succeed.
  const bool is_io = error.kind == Kind::io || error.kind == Kind::full ||
                     (error.kind == Kind::foreign && !failed.has_rows() && !calm_since);
  const bool is_repair = error.kind == Kind::damaged_rows && own.has_flipped_rows;
  repairs += is_repair ? 1 : 0;
  if (is_io || is_repair) return restart(id);
  if (!own.may_be_refused && !(own.is_leaving && error.kind == Kind::removed))
    notes.run.fail("cluster.healthy-refused", "node " + to_string(id) + " stops: " + error.what);
  world().crash(actor(id));
  if (own.is_leaving || std::exchange(own.is_refused, true)) return;
  ++refusals;
  if (!replaces_refused) return;
  join();
  retire(id);
}

// Removes a leaving node only once three other members are fully repaired, because a later repair
// of damaged rows needs three replicas.
void FaultyCluster::remove_leaving(NodeId through) {
  for (auto& [id, each] : machines_) {
    if (!each.is_leaving || each.is_removed || node(through) == nullptr) continue;
    const auto is_voter = [this](NodeId member) {
      return node(member) != nullptr && node(member)->status().repairing == 0;
    };
    if (std::ranges::count_if(members(), is_voter) < 3) return;
    if (std::exchange(host(through)->is_removing, true)) return;
    nodes_.act(through,
               [leaver = id, &own = each](Host& up) { up.run(ask_to_remove(up, leaver, own)); });
  }
}

bool FaultyCluster::is_whole() const {
  for (const auto& [id, each] : machines_)
    if (each.is_leaving && !each.is_removed) return false;
  const std::vector<NodeId> ids = members();
  for (const NodeId id : ids) {
    if (node(id) == nullptr) return false;
    const NodeStatus status = node(id)->status();
    if (status.repairing != 0 || status.groups.size() != status.routes.size() + 1) return false;
    for (const GroupStatus& each : status.groups) {
      const patina::raft::Configuration& group = each.raft.configuration;
      if (each.raft.leader == patina::raft::no_node || group.is_joint() || group.voters != ids)
        return false;
    }
  }
  return true;
}

std::string FaultyCluster::describe() const {
  std::string text;
  for (const auto& [id, own] : machines_) {
    text += "\nnode " + to_string(id) + (own.is_refused ? ", refused" : "") +
            (own.is_removed   ? ", removed"
             : own.is_leaving ? ", leaving"
                              : "");
    if (host(id) != nullptr && host(id)->failure()) text += ": " + host(id)->failure()->what;
    if (node(id) == nullptr) continue;
    const NodeStatus status = node(id)->status();
    text += ": " + std::to_string(status.routes.size()) + " routes, backlog " +
            std::to_string(status.backlog_bytes);
    for (const GroupStatus& each : status.groups) {
      text += "; group " + to_string(each.group) + " term " + to_string(each.raft.term) +
              " leader " + to_string(each.raft.leader) + " applied " + to_string(each.applied) +
              " of " + to_string(each.raft.last.index) + " voters";
      for (const NodeId voter : each.raft.configuration.voters) text += " " + to_string(voter);
    }
  }
  return text;
}

}  // namespace testkit::cluster
