// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests clusters of whole nodes with zones. The reference solutions of 5h and 5i place the
// replicas.
#include <server/node/tests/mixed_clients.hpp>
#include <server/pd/zone_aware_planner.hpp>

#include <testkit/catch.hpp>

#include <algorithm>
#include <set>

namespace testkit::cluster {

namespace {

using patina::cluster::GroupStatus;
using patina::cluster::map_group;

// A cluster in which node i is in zones[i - 1]. A change to `zones` takes effect when the node next
// starts.
struct ZonedCluster {
  ZonedCluster(sim::Run& run, std::vector<std::string> names, std::string preferred_zone = "north")
      : zones(std::move(names)),
        preferred(std::move(preferred_zone)),
        nodes(run, zones.size(), [this](NodeConfig& config) { configure(config); }) {
    nodes.split("c");
    nodes.split("f");
  }

  void configure(NodeConfig& config) const {
    config.planner = patina::cluster::zone_aware_planner();
    config.limits.dead_after = 20s;
    config.zone = zone_of(config.id);
    if (!config.zone.empty()) config.preferred_zone = preferred;
  }

  [[nodiscard]] std::string zone_of(NodeId id) const { return zones.at(id.value() - 1); }

  [[nodiscard]] std::map<patina::cluster::GroupId, patina::raft::Status> leaders() const {
    std::map<patina::cluster::GroupId, patina::raft::Status> found;
    for (const NodeId id : nodes.members())
      if (nodes.node(id) != nullptr)
        for (const GroupStatus& each : nodes.node(id)->status().groups)
          if (each.raft.role == patina::raft::Role::leader) found[each.group] = each.raft;
    return found;
  }

  // The zones of a group's voters, sorted: "north south west".
  [[nodiscard]] std::string spread(const patina::raft::Configuration& members) const {
    std::multiset<std::string> names;
    for (const NodeId id : members.voters) names.insert(zone_of(id));
    std::string text;
    for (const std::string& name : names) text += (text.empty() ? "" : " ") + name;
    return members.is_joint() ? "joint" : text;
  }

  void run_until_placed(const std::string& regions, const std::string& pd,
                        const std::string& leader = "north") {
    const auto is_placed = [&](const auto& each) {
      const auto& [group, status] = each;
      return spread(status.configuration) == (group == map_group ? pd : regions) &&
             (leader.empty() || zone_of(status.id) == leader);
    };
    const auto are_placed = [&] {
      return leaders().size() == 4 && std::ranges::all_of(leaders(), is_placed);
    };
    nodes.run_until("regions are in " + regions + ", and PD's votes in " + pd, are_placed, 120s);
  }

  void lose(const std::string& zone) {
    for (const NodeId id : nodes.members())
      if (zone_of(id) == zone) nodes.world().crash(actor(id));
  }

  void restart(const std::string& zone) {
    for (const NodeId id : nodes.members())
      if (zone_of(id) == zone) nodes.restart(id);
  }

  void write_through(NodeId id) {
    nodes.finish(id, [this](Host& host) { return write_everything(nodes, host); });
  }

  std::vector<std::string> zones;
  std::string preferred;
  FaultyCluster nodes;
};

constexpr const char* one_each = "north south west";
constexpr const char* two_each = "north north south south west west";

}  // namespace

TEST_CASE("Writes go on without any one zone, and leaders return to the preferred one") {
  sim::simulate([](sim::Run& run) {
    ZonedCluster cluster(run, {"north", "north", "south", "south", "west", "west"});
    for (const std::string lost : {"north", "south", "west"}) {
      cluster.run_until_placed(one_each, two_each);
      cluster.lose(lost);
      cluster.write_through(NodeId{lost == "north" ? 3U : 1U});
      cluster.restart(lost);
      cluster.nodes.run_for(5s);
    }
  });
}

TEST_CASE("The placement driver outlives a zone that has most of the nodes") {
  sim::simulate([](sim::Run& run) {
    ZonedCluster cluster(run, {"north", "north", "north", "south", "west"});
    cluster.run_until_placed(one_each, one_each);
    const auto members = cluster.leaders().at(map_group).configuration;
    cluster.nodes.run_for(15s);
    check(cluster.leaders().at(map_group).configuration == members, "its votes stay in place");
    check(cluster.nodes.node(members.learners.at(0))->status().repairing == 0,
          "a learner of the placement driver is not under repair");
    cluster.lose("north");
    cluster.write_through(NodeId{4});
  });
}

TEST_CASE("The replicas of a dead zone are replaced, and move back when it returns") {
  sim::simulate([](sim::Run& run) {
    ZonedCluster cluster(run, {"north", "north", "south", "west"});
    cluster.run_until_placed(one_each, one_each);
    cluster.lose("west");
    cluster.run_until_placed("north north south", "north north south");
    cluster.restart("west");
    cluster.run_until_placed(one_each, one_each);
  });
}

TEST_CASE("A node that joins in a third zone gets a replica of each region, and a vote") {
  sim::simulate([](sim::Run& run) {
    ZonedCluster cluster(run, {"north", "north", "south"});
    cluster.run_until_placed("north north south", "north north south");
    cluster.zones.emplace_back("west");
    cluster.nodes.join();
    cluster.run_until_placed(one_each, one_each);
  });
}

TEST_CASE("A node that leaves hands its vote and its replicas to a node of its zone") {
  sim::simulate([](sim::Run& run) {
    ZonedCluster cluster(run, {"north", "north", "south", "west"});
    cluster.run_until_placed(one_each, one_each);
    const NodeId leaves = cluster.leaders().at(map_group).id;
    cluster.nodes.retire(leaves);
    cluster.nodes.run_until("it is out", [&] { return cluster.nodes.machine(leaves).is_removed; });
    cluster.run_until_placed(one_each, one_each);
    cluster.nodes.run_for(1s);
    check(cluster.nodes.node(NodeId{3})->status().zones.labels.size() == 3, "its label is gone");
  });
}

TEST_CASE("A cluster takes up zones, follows a node into another zone, and gives zones up") {
  sim::simulate([](sim::Run& run) {
    ZonedCluster cluster(run, {"", "", "", ""});
    const auto restart_in = [&cluster](std::vector<std::string> zones) {
      cluster.zones = std::move(zones);
      for (const NodeId id : cluster.nodes.members()) cluster.nodes.restart(id);
    };
    restart_in({"north", "south", "south", "west"});
    cluster.run_until_placed(one_each, one_each);
    restart_in({"south", "south", "west", "north"});
    cluster.run_until_placed(one_each, one_each);
    restart_in({"", "", "", ""});
    cluster.nodes.run_until("all nodes vote again", [&cluster] {
      return cluster.leaders()[map_group].configuration.voters.size() == 4;
    });
  });
}

TEST_CASE("After a restart, nodes still know the zone of a node that is down") {
  sim::simulate([](sim::Run& run) {
    ZonedCluster cluster(run, {"1", "01", "1.0"}, "01");
    cluster.run_until_placed("01 1 1.0", "01 1 1.0", "01");
    cluster.write_through(NodeId{1});
    cluster.nodes.run_for(25s);  // until the log is compacted
    cluster.lose("1.0");
    cluster.restart("1");
    cluster.restart("01");
    cluster.write_through(NodeId{1});
    check(cluster.nodes.node(NodeId{1})->status().zones.zone_of(NodeId{3}) == "1.0", "it is known");
  });
}

TEST_CASE("Transactions stay isolated while votes and replicas move between zones under faults") {
  sim::simulate(sim::seeds(2), [](sim::Run& run) {
    ZonedCluster cluster(run, {"north", "north", "north", "south", "west"});
    FaultyCluster& nodes = cluster.nodes;
    nodes.client = [&nodes](Host& host) { return mixed_client(nodes, host); };
    sim::SwarmLimits limits;
    limits.safety = 12s;
    limits.down_max = 2;
    sim::Nemesis nemesis(run.world(), sim::draw_swarm(run.seed(), limits), {1, 2, 3, 4, 5});
    nodes.calm_since.reset();
    nemesis.begin();
    nodes.run_for(4s);
    cluster.zones[1] = "south";
    nodes.restart(NodeId{2});
    nodes.run_for(8100ms);
    nodes.calm_since = run.world().now();
    nodes.notes.is_over = true;
    cluster.run_until_placed(one_each, "north north south south west");
    nodes.finish(NodeId{5}, [&nodes](Host& host) { return read_everything(nodes, host); });
    judge(nodes.notes);
  });
}

TEST_CASE("Of nodes that prefer different zones, the one with the lowest id decides") {
  patina::cluster::Zoning zones;
  zones.declare({NodeId{3}, "north", "south"});
  zones.declare({NodeId{2}, "south", "north"});
  zones.declare({NodeId{1}, "west", ""});
  CHECK(zones.preferred() == "north");
  zones.declare({NodeId{2}, "", ""});
  CHECK(zones.preferred() == "south");
  CHECK(zones.zone_of(NodeId{2}) == patina::cluster::Zoning::no_zone);
  CHECK_FALSE(patina::cluster::is_zone_name(patina::cluster::Zoning::no_zone));
}

}  // namespace testkit::cluster
