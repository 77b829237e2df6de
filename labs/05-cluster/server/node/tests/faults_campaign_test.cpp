// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the whole cluster under faults of disks, clocks and membership, with data at the size
// limits. Each round of a run injects one such fault, then runs the Nemesis, and waits until the
// cluster has recovered. So only one disk is faulty at a time, and two other nodes hold the data.
//
// PATINA_WORLDS sets the number of seeds.
#include <patina/raft/store_files.hpp>
#include <server/node/tests/mixed_clients.hpp>
#include <server/node/tests/mode_clients.hpp>
#include <server/pd/replica_planner.hpp>

#include <testkit/catch.hpp>

#include <cstdlib>
#include <deque>
#include <iostream>

namespace testkit::cluster {

namespace {

using Tally = std::map<std::string, std::uint64_t>;

// Draws random options. All nodes of a run get the same ones.
void draw_options(sim::Run& run, NodeConfig& config) {
  patina::base::Random random = run.world().stream("options");
  if (random.chance(1, 4)) config.region_bytes = 24 << 10;
  if (random.chance(1, 4)) config.reads_from = config.id;
  config.has_leases = random.chance(1, 4);
  if (random.chance(1, 4)) config.planner = patina::cluster::replica_planner();
  config.limits.dead_after = 10s;
}

class FaultRounds {
 public:
  FaultRounds(sim::Run& run, Tally& tally)
      : run_(run),
        tally_(tally),
        cluster_(run, 3, [&run](NodeConfig& config) { draw_options(run, config); }) {}

  void play() {
    patina::base::Random random = run_.world().stream("rounds");
    cluster_.settle();
    if (random.chance(2, 3)) cluster_.split("c");
    if (random.chance(1, 3)) cluster_.split("h");
    cluster_.client = [this](Host& host) {
      host.run(mode_client(cluster_, host, modes_));
      return mixed_client(cluster_, host);
    };
    cluster_.run_for(1s);
    for (std::uint64_t round = 1; round <= 2; ++round) play_round(round);
    check_recovery(cluster_);
    check_modes(cluster_, modes_);
    for (const auto& [name, count] : modes_.counts())
      tally_[name] += static_cast<std::uint64_t>(count);
    tally_["commits"] += cluster_.notes.committed;
    tally_["nodes refused and replaced"] += cluster_.refusals;
    tally_["repairs of rows"] += cluster_.repairs;
  }

 private:
  // A function that injects one fault. It returns false if the fault could not be injected.
  using Fault = bool (FaultRounds::*)();

  void play_round(std::uint64_t round) {
    static constexpr std::pair<const char*, Fault> faults[] = {
        {"wiped disk", &FaultRounds::wipe},
        {"rolled back disk", &FaultRounds::roll_back},
        {"flipped bit in the log", &FaultRounds::flip_log},
        {"flipped bit in the rows", &FaultRounds::flip_rows},
        {"stalled disk", &FaultRounds::stall},
        {"stalled disk of a lagging node", &FaultRounds::stall_lagging},
        {"clock a day ahead", &FaultRounds::set_clock_ahead},
        {"rolling restart", &FaultRounds::restart_in_turn},
        {"long pause", &FaultRounds::pause_for_long},
        {"join", &FaultRounds::grow},
        {"join and removal", &FaultRounds::replace}};
    random_ = run_.world().stream("round/" + std::to_string(round));
    cluster_.settle();
    const auto& [name, fault] = faults[random_.below(std::size(faults))];
    const std::vector<NodeId> members = cluster_.members();
    victim_ = members[random_.below(members.size())];
    if (run_.world().takes("fault", round) && (this->*fault)()) {
      run_.tell("round " + std::to_string(round), name + (" at node " + to_string(victim_)));
      ++tally_[name];
    }
    play_nemesis(round);
    Machine& machine = cluster_.machine(victim_);
    if (std::exchange(machine.is_day_ahead, false)) cluster_.restart(victim_);
    if (std::exchange(must_be_refused_, false))
      cluster_.run_until("the node is refused", [&] { return machine.is_refused; });
    cluster_.settle();
  }

  void play_nemesis(std::uint64_t round) {
    sim::SwarmLimits limits;
    limits.safety = 3s;
    limits.pace = 400ms;
    limits.down_max = 2;
    const sim::Swarm swarm = sim::draw_swarm(run_.seed() + round, limits);
    for (const auto& [name, value] : swarm.drawn)
      run_.tell(name + " " + std::to_string(round), value);
    sim::Actors actors;
    for (const NodeId id : cluster_.members()) actors.push_back(actor(id));
    sim::Nemesis& nemesis = nemeses_.emplace_back(run_.world(), swarm, actors);
    cluster_.calm_since.reset();
    nemesis.begin();
    tally_["acts planned by the Nemesis"] += nemesis.acts();
    cluster_.run_for(limits.safety + 100ms);
    cluster_.calm_since = run_.world().now();
  }

  void tamper(std::function<void(Directory&)> change) {
    cluster_.machine(victim_).may_be_refused = true;
    cluster_.restart(victim_, std::move(change));
  }

  bool wipe() {
    tamper([](Directory& files) { restore_folder(files, {}); });
    return must_be_refused_ = true;
  }

  // Is there a witness: a leader to which the victim has acknowledged an entry that the copy of its
  // data folder lacks? `copied` is the victim's status at the time of the copy.
  bool has_witness(const patina::cluster::NodeStatus& copied) const {
    for (const NodeId id : cluster_.members()) {
      if (id == victim_ || cluster_.node(id) == nullptr) continue;
      for (const auto& group : cluster_.node(id)->status().groups)
        for (const auto& old : copied.groups)
          for (const auto& peer : group.raft.peers)
            if (old.group == group.group && peer.id == victim_ &&
                peer.match_index > old.raft.last.index)
              return true;
    }
    return false;
  }

  // Restarts the victim on an older copy of its data folder. This is detected only if a witness is
  // reachable within two election timeouts (peer_gate.hpp), so that time passes without faults.
  bool roll_back() {
    const FolderCopy copy = copy_folder(cluster_.host(victim_)->files());
    const patina::cluster::NodeStatus copied = cluster_.node(victim_)->status();
    if (random_.chance(1, 2)) cluster_.restart(victim_);
    cluster_.run_for(1500ms);
    if (!has_witness(copied)) return false;
    tamper([copy](Directory& files) { restore_folder(files, copy); });
    cluster_.run_for(1s);
    return must_be_refused_ = true;
  }

  // Flips a bit in the victim's log. The cluster may then refuse the victim: damage in the last
  // record looks like a torn write, so the node drops that record and seems to be rolled back.
  bool flip_log() {
    bool has_flipped = false;
    tamper([&](Directory& files) {
      const std::vector<std::uint64_t> segments = patina::raft::StoreFiles(files).segments();
      const std::uint64_t segment = segments[random_.below(segments.size())];
      has_flipped = flip_bit(files, patina::raft::segment_name(segment), random_.next());
    });
    cluster_.run_for(1s);
    return has_flipped;
  }

  bool flip_rows() {
    bool has_flipped = false;
    const std::string name = random_.chance(1, 3) ? "rows.db-wal" : "rows.db";
    cluster_.machine(victim_).has_flipped_rows = true;
    cluster_.restart(
        victim_, [&](Directory& files) { has_flipped = flip_bit(files, name, random_.next()); });
    return has_flipped;
  }

  bool stall() {
    Machine& machine = cluster_.machine(victim_);
    const std::uint64_t which = random_.below(3);
    const Stall stall{0, std::chrono::milliseconds(random_.between(2000, 10'000))};
    if (which != 0) machine.log_stall = stall;
    if (which != 1) machine.background_stall = stall;
    cluster_.run_for(stall.length - 2s);
    return true;
  }

  // Makes the victim fall behind so that it needs a snapshot, and stalls the background jobs that
  // handle that snapshot.
  bool stall_lagging() {
    cluster_.calm_since.reset();
    run_.world().isolate(actor(victim_));
    cluster_.run_for(3s);
    run_.world().heal();
    cluster_.machine(victim_).background_stall = Stall{random_.below(12), 2s};
    cluster_.run_for(1s);
    return true;
  }

  bool set_clock_ahead() {
    if (random_.chance(1, 2)) victim_ = cluster_.leader(patina::cluster::map_group);
    cluster_.machine(victim_).is_day_ahead = true;
    cluster_.restart(victim_);
    return true;
  }

  bool restart_in_turn() {
    for (const NodeId id : cluster_.members()) {
      cluster_.finish(id, [](Host& host) { return host.node()->hand_over(); });
      cluster_.restart(id);
      cluster_.settle();
    }
    return true;
  }

  // Pauses the victim for so long that the safepoint passes its open transactions, and a planner
  // may count it as dead.
  bool pause_for_long() {
    cluster_.calm_since.reset();
    run_.world().pause(actor(victim_));
    cluster_.run_for(std::chrono::milliseconds(random_.between(7000, 12'000)));
    run_.world().resume(actor(victim_));
    return true;
  }

  // Adds a node, unless there is a planner. A planner would leave a fourth node without some
  // regions, which the checks do not expect.
  bool grow() {
    if (cluster_.node(victim_)->config().planner) return false;
    victim_ = cluster_.join();
    return true;
  }

  bool replace() {
    cluster_.join();
    cluster_.retire(victim_);
    return true;
  }

  sim::Run& run_;
  Tally& tally_;
  isolation::ModeWorkload modes_ = mode_workload();
  FaultyCluster cluster_;
  std::deque<sim::Nemesis> nemeses_;
  patina::base::Random random_{0};
  NodeId victim_;
  bool must_be_refused_ = false;
};

}  // namespace

TEST_CASE("The cluster loses nothing and stays up") {
  const char* const worlds = std::getenv("PATINA_WORLDS");  // NOLINT(concurrency-mt-unsafe)
  Tally tally;
  const sim::Result result = sim::simulate(sim::seeds(worlds != nullptr ? std::stoull(worlds) : 20),
                                           [&](sim::Run& run) { FaultRounds(run, tally).play(); });
  if (worlds != nullptr && !result.has_failed) {
    std::cout << result.runs << " seeds\n";
    for (const auto& [name, count] : tally) std::cout << count << " " << name << "\n";
  }
}

}  // namespace testkit::cluster
