// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests nodes that start on copies of their data folders, or on the folders of another cluster with
// the same name and addresses.
#include <server/node/tests/mixed_clients.hpp>
#include <server/raftstore/identity_file.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {

namespace {

using patina::cluster::FolderState;
using Folders = std::map<NodeId, FolderCopy>;
using EditIdentity = std::function<void(FolderState&)>;

struct UnusedOffload final : patina::Offload {
  void start(std::function<void()>, std::function<void()>) override {}
};

void start_on(FaultyCluster& cluster, NodeId id, const FolderCopy& folder,
              const EditIdentity& edit = {}) {
  cluster.restart(id, [&](Directory& files) {
    restore_folder(files, folder);
    if (!edit) return;
    UnusedOffload background;
    const auto identity = patina::cluster::IdentityFile::open(files, background);
    edit(identity.value()->state());
    check(!identity.value()->save_now(), "the identity is written");
  });
}

Folders stop_all(FaultyCluster& cluster) {
  Folders folders;
  for (const NodeId id : cluster.members()) folders[id] = copy_folder(cluster.host(id)->files());
  for (const NodeId id : cluster.members()) cluster.world().crash(actor(id));
  return folders;
}

Folders fill_and_stop(FaultyCluster& cluster) {
  cluster.finish(NodeId{1}, [&](Host& host) { return write_everything(cluster, host); });
  cluster.run_for(1s);
  cluster.tends_failures = false;
  return stop_all(cluster);
}

Task<void> try_timestamp(Host& host, bool& is_served) {
  const auto timestamp = co_await host.node()->service().timestamp();
  is_served = timestamp.has_value();
}

bool is_served(FaultyCluster& cluster, NodeId id) {
  bool answer = false;
  cluster.finish(id, [&](Host& host) { return try_timestamp(host, answer); });
  return answer;
}

// `forget` removes fields from the real folders' identity, to imitate an earlier version.
void correct_one_by_one(sim::Run& run, const EditIdentity& forget) {
  FaultyCluster cluster(run);
  const Folders folders = fill_and_stop(cluster);
  for (const NodeId id : cluster.members()) start_on(cluster, id, {});
  cluster.run_for(3s);
  for (const auto& [id, folder] : folders) {
    start_on(cluster, id, folder, forget);
    cluster.run_for(1s);
  }
  check(cluster.node(NodeId{1}) == nullptr, "the outnumbered node has stopped");
  for (const auto& [id, folder] : stop_all(cluster)) {
    FolderState stored;
    start_on(cluster, id, folder, [&](const FolderState& state) { stored = state; });
    check(stored.refusal.empty(), "no verdict of the other cluster is stored");
  }
  cluster.tends_failures = true;
  check_recovery(cluster);
}

}  // namespace

// Three sets of data folders. The originals have a write that the copies lack. The forks are copies
// that have run as a cluster of their own.
struct FolderSets {
  explicit FolderSets(FaultyCluster& cluster) : copies(fill_and_stop(cluster)) {
    for (const auto& [id, folder] : copies) start_on(cluster, id, folder);
    cluster.run_for(3s);
    forks = stop_all(cluster);
    for (const auto& [id, folder] : copies) start_on(cluster, id, folder);
    originals = fill_and_stop(cluster);
  }
  Folders copies, forks, originals;
};

TEST_CASE("After any starts on copies, the true folders recover the cluster") {
  const int mixture = GENERATE(range(0, 8));
  sim::simulate([&](sim::Run& run) {
    FaultyCluster cluster(run);
    FolderSets sets(cluster);
    patina::base::Random random = run.world().stream("mixture/" + std::to_string(mixture));
    std::map<NodeId, Folders*> in_use;
    const auto swap_in = [&](NodeId id, Folders& set) {
      if (in_use.contains(id)) (*in_use[id])[id] = copy_folder(cluster.host(id)->files());
      in_use[id] = &set;
      const bool is_old = random.chance(1, 4);  // version 0.2.0 stored no cluster id
      start_on(cluster, id, set.at(id), [&](FolderState& state) {
        if (is_old) state.cluster_id = 0;
      });
    };
    const std::array all{&sets.copies, &sets.forks, &sets.originals, &sets.originals};
    for (int start = 0; start < 12; ++start) {
      const NodeId id{1 + random.below(3)};
      swap_in(id, *all[random.below(all.size())]);
      cluster.run_for(100ms * random.below(15));
    }
    for (const auto& [id, set] : std::exchange(in_use, {})) {
      (*set)[id] = copy_folder(cluster.host(id)->files());
      run.world().crash(actor(id));
    }
    cluster.run_for(1s);
    for (const NodeId id : cluster.members()) swap_in(id, sets.originals);
    cluster.tends_failures = true;
    check_recovery(cluster);
  });
}

TEST_CASE("A copy that has run elsewhere stops, and stops nobody else") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    const FolderSets sets(cluster);
    for (const NodeId id : {NodeId{2}, NodeId{3}}) start_on(cluster, id, sets.originals.at(id));
    cluster.run_for(3s);
    // Node 1, on a forked folder, answers greetings only in the short time before it is refused.
    // The other nodes greet every 300 ms, so start it every 302 ms to try each moment of that
    // period.
    for (int start = 0; start < 150; ++start) {
      run.world().run_for(2ms);
      start_on(cluster, NodeId{1}, sets.forks.at(NodeId{1}));
      cluster.run_for(300ms);
      check(cluster.node(NodeId{2}) && cluster.node(NodeId{3}), "the true nodes run");
    }
    cluster.run_until("the copy stops", [&] { return cluster.node(NodeId{1}) == nullptr; });
    check(is_served(cluster, NodeId{2}), "the cluster goes on");
  });
}

TEST_CASE("One start on empty folders does the true ones no harm") {
  for (const bool knows_id : {true, false})
    for (const bool knows_peers : {true, false})
      sim::simulate([&](sim::Run& run) {
        correct_one_by_one(run, [&](FolderState& state) {
          if (!knows_id) state.cluster_id = 0;
          if (!knows_peers) state.witnessed.clear();
        });
      });
}

TEST_CASE("A cluster serves no node of another one, even if they have never met") {
  sim::simulate([](sim::Run& run) {
    // Turn fast failover off. With it, node 1 (the stranger, whose folder is from another cluster)
    // would consider the others dead and send them no requests.
    FaultyCluster cluster(run, 3, [](NodeConfig& its) { its.patience.fails_over_fast = false; });
    const Folders folders = fill_and_stop(cluster);
    for (const NodeId id : {NodeId{2}, NodeId{3}}) start_on(cluster, id, {});
    cluster.run_for(5s);
    const NodeId leader = cluster.node(NodeId{2})->status().groups.front().raft.leader;
    const NodeId follower{5 - leader.value()};
    run.world().cut(actor(NodeId{1}), actor(follower));  // so no majority can refuse node 1
    start_on(cluster, NodeId{1}, folders.at(NodeId{1}),
             [](FolderState& state) { state.witnessed.clear(); });
    cluster.run_for(200ms);
    check(cluster.node(leader)->status().strangers.size() == 1, "the leader sees a stranger");
    check(!is_served(cluster, NodeId{1}), "the stranger gets no timestamp");
    check(is_served(cluster, follower), "the cluster goes on");
  });
}

TEST_CASE("A folder that another cluster has condemned votes once all others admit it") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    const Folders folders = fill_and_stop(cluster);
    for (const NodeId id : {NodeId{1}, NodeId{2}})
      start_on(cluster, id, folders.at(id), [&](FolderState& state) {
        state.refusal = "node 3 knows node " + to_string(id) + " with another data folder. If the";
      });
    cluster.run_for(4s);
    check(cluster.node(NodeId{1}) != nullptr, "a condemned folder starts");
    check(!is_served(cluster, NodeId{1}), "the two elect no leader");
    cluster.restart(NodeId{3});
    check_recovery(cluster);
  });
}

}  // namespace testkit::cluster
