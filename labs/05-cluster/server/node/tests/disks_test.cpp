// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests one small scenario for each fault: disks that lose data or stall, and nodes that join and
// leave.
#include <server/node/tests/mixed_clients.hpp>
#include <server/wal/node_log.hpp>
#include <testkit/storage/trial_disk.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {

namespace {

constexpr NodeId node_one{1}, node_two{2}, node_three{3};

void write_through(FaultyCluster& cluster, NodeId id, int times = 1) {
  for (int i = 0; i < times; ++i)
    cluster.finish(id, [&](Host& host) { return write_everything(cluster, host); });
}

// Node 3 misses a commit, node 1 goes down, and node 2 restarts on `copy`, an older copy of its
// data folder. Neither 2 nor 3 has the commit now, so it would be lost if they elected a leader.
void meet_stale_peer(FaultyCluster& cluster, const FolderCopy& copy) {
  cluster.world().isolate(actor(node_three));
  write_through(cluster, node_one);
  cluster.world().crash(actor(node_one));
  cluster.machine(node_two).may_be_refused = true;
  cluster.restart(node_two, [&](Directory& files) { restore_folder(files, copy); });
  cluster.world().heal();
  cluster.run_for(4s);
  check(cluster.machine(node_two).is_refused, "the stale peer refuses the node");
  cluster.restart(node_one);
  check_recovery(cluster);
}

}  // namespace

TEST_CASE("A wiped node and a stale peer elect no leader") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.settle();
    meet_stale_peer(cluster, {});
  });
}

TEST_CASE("A copy from an earlier boot and a stale peer elect no leader") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.settle();
    const FolderCopy copy = copy_folder(cluster.host(node_two)->files());
    cluster.restart(node_two);
    cluster.settle();
    cluster.run_for(1s);
    meet_stale_peer(cluster, copy);
  });
}

TEST_CASE("A copy from the same boot is refused, and stays refused") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.replaces_refused = false;
    cluster.settle();
    const FolderCopy copy = copy_folder(cluster.host(node_two)->files());
    write_through(cluster, node_one);
    cluster.settle();
    cluster.machine(node_two).may_be_refused = true;
    cluster.restart(node_two, [&](Directory& files) { restore_folder(files, copy); });
    cluster.run_until(
        "the node is refused", [&] { return cluster.refusals == 1; }, 5s);
    run.world().isolate(actor(node_two));
    cluster.restart(node_two);
    cluster.run_for(2s);
    check(cluster.node(node_two)->status().accuser == node_one, "it waits, even without a witness");
    run.world().heal();
    cluster.run_until("it is refused again", [&] { return cluster.node(node_two) == nullptr; });
  });
}

TEST_CASE("Lost rows are repaired from the other replicas") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.settle();
    cluster.split("h");
    write_through(cluster, node_one, 3);
    cluster.restart(node_two, [](Directory& files) {
      FolderCopy rest = copy_folder(files);
      std::erase_if(rest, [](const auto& file) { return file.first.starts_with("rows.db"); });
      restore_folder(files, rest);
    });
    check_recovery(cluster);
  });
}

TEST_CASE("Damaged rows are repaired from the other replicas") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.settle();
    cluster.split("h");
    write_through(cluster, node_one, 5);
    cluster.machine(node_two).has_flipped_rows = true;
    patina::base::Random random = run.world().stream("flips");
    cluster.restart(node_two, [&](Directory& files) {
      for (int i = 0; i < 100; ++i) flip_bit(files, "rows.db", random.next());
    });
    check_recovery(cluster);
    check(cluster.repairs == 1, "the node finds the damage, once");
  });
}

TEST_CASE("A snapshot whose install outlasts its RPC still takes effect") {
  // With these options a snapshot fits into one page. The receiver then installs it in its first or
  // its second background job, so the test stalls each of the two in turn.
  const auto one_page = [](NodeConfig& config) {
    config.rpc.batch_rows = 2048;
    config.memory.log_bytes = 0;
    config.flush_rows = 1;
  };
  for (const std::uint64_t skips : {0, 1})
    sim::simulate([&](sim::Run& run) {
      FaultyCluster cluster(run, 3, one_page);
      cluster.settle();
      run.world().isolate(actor(node_three));
      cluster.finish(node_one, [&](Host& host) { return append_a_little(cluster, host); });
      cluster.run_for(2s);
      cluster.machine(node_three).background_stall = Stall{skips, 4s};
      run.world().heal();
      cluster.run_for(5s);
      check_recovery(cluster);
    });
}

TEST_CASE("A far node that has missed many splits gets the snapshot of their parent") {
  const auto short_logs = [](NodeConfig& config) {
    config.memory.log_bytes = 0;
    config.flush_rows = 1;
  };
  sim::simulate([&](sim::Run& run) {
    FaultyCluster cluster(run, 3, short_logs);
    cluster.settle();
    run.world().isolate(actor(node_three));
    for (const char* key : {"j", "i", "h", "g", "f", "e", "d", "c", "b", "a"}) cluster.split(key);
    write_through(cluster, node_one);  // a flush compacts the logs
    cluster.run_for(2s);
    run.world().heal();
    sim::NetworkOptions far;  // no jitter, so that messages stay in order, as with TCP
    far.delay_min = far.delay_max = 100ms;
    for (const NodeId near : {node_one, node_two}) {
      run.world().set_link(actor(near), actor(node_three), far);
      run.world().set_link(actor(node_three), actor(near), far);
    }
    const auto has_all_regions = [&] {
      return cluster.node(node_three)->status().groups.size() ==
             cluster.node(node_one)->status().groups.size();
    };
    cluster.run_until("node 3 has a replica of every region", has_all_regions, 30s);
    check_recovery(cluster);
  });
}

TEST_CASE("A node whose flushes stall takes in a bounded backlog") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.settle();
    cluster.machine(node_two).background_stall = Stall{0, 30s};
    write_through(cluster, node_one, 10);
    check_recovery(cluster);
  });
}

TEST_CASE("A first node that is stopped before it has met its peers starts again") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run, 3, {}, 1);
    cluster.run_for(2s);
    cluster.restart(node_one);
    cluster.run_for(1s);
    cluster.restart(node_two);
    cluster.restart(node_three);
    check_recovery(cluster);
  });
}

TEST_CASE("New nodes join and all founders are removed, and the data stays") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.settle();
    cluster.split("h");
    for (const NodeId founder : {node_one, node_two, node_three}) {
      write_through(cluster, founder);
      cluster.join();
      cluster.retire(founder);
      cluster.settle();
      cluster.run_until("the removed node stops", [&] { return cluster.node(founder) == nullptr; });
    }
    check_recovery(cluster);
  });
}

TEST_CASE("A founder restarts with any list of peers that was once right") {
  sim::simulate([](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.settle();
    for (int i = 0; i < 2; ++i) {
      cluster.join();
      cluster.settle();
    }
    cluster.run_for(2s);
    cluster.machine(node_one).peers.emplace_back(4);
    cluster.restart(node_one);
    check_recovery(cluster);
  });
}

TEST_CASE("After a failed sync of the log, every later one fails") {
  storage::TrialDisk disk;
  const auto log = patina::cluster::NodeLog::open(disk.start(), [](auto, const auto&) {});
  REQUIRE(log.has_value());
  patina::cluster::LogSync first = log.value()->begin_sync();
  patina::cluster::LogSync second = log.value()->begin_sync();
  disk.fail_at(1, patina::storage::Errno::io);
  first.run();
  second.run();
  CHECK(!first.is_done());
  CHECK(!second.is_done());
}

}  // namespace testkit::cluster
