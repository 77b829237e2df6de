// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5i: transactions over six nodes in three zones. Your place_for says on which nodes replicas are.
#include <server/pd/zone_planner.hpp>
#include <testkit/cluster/sites.hpp>
#include <testkit/cluster/workload.hpp>

#include <testkit/catch.hpp>

using namespace testkit::cluster;
using sim::simulate;
using testkit::step;

namespace {

// For drawings: how many groups a node leads, that of the map included.
sim::Lane lane_of(const sim::World& world, sim::ActorId id) {
  auto* const of = dynamic_cast<NodeActor<Member>*>(world.actor(id));
  if (of == nullptr || of->node() == nullptr || of->node()->node() == nullptr) return {};
  int leads = 0;
  for (const auto& group : of->node()->node()->status().groups)
    if (group.raft.role == patina::raft::Role::leader) ++leads;
  return {{"leads", std::to_string(leads)}};
}

// Loses each zone in turn, while clients on all nodes work.
void lose_each_zone(sim::Run& run, Workload::Client client) {
  const Sites sites = sites_in({"north", "north", "south", "south", "west", "west"});
  const std::vector<NodeId> voters = patina::cluster::first_places(3, sites);
  testkit::cluster::Nodes<Member> nodes(
      run.world(),
      members(6, [&](patina::cluster::NodeConfig& config) { config.voters = voters; }));
  run.show([&world = run.world()](sim::ActorId id) { return lane_of(world, id); });
  Notes notes(run);
  for (const auto& site : sites) nodes.add(site.zone + "-" + to_string(site.node));
  step("six nodes start in three zones");
  bool is_open = client != transfer_client, is_split = false;
  if (!is_open)
    nodes.act(NodeId{1}, [&](Member& member) { member.run(open_bank(member, is_open)); });
  run.world().run_for(3s);
  testkit::check(is_open, "the bank opens");
  nodes.act(NodeId{1}, [&](Member& member) { member.run(split_at(member, "d", is_split)); });
  Workload workload(nodes, notes, client);
  workload.keep_going(2s);
  for (const std::string zone : {"north", "south", "west"}) {
    step("the " + zone + " is lost: both of its nodes crash");
    for (const auto& site : sites)
      if (site.zone == zone) run.world().crash(actor(site.node));
    workload.keep_going(3s);
    const std::uint64_t before = notes.committed;
    workload.keep_going(3s);
    testkit::check(notes.committed > before, "the other two zones go on");
    step("the " + zone + " is back");
    for (const auto& site : sites)
      if (site.zone == zone) run.world().restart(actor(site.node));
    workload.keep_going(2s);
  }
  notes.is_over = true;
  run.world().run_for(5s);
  judge(notes);
}

}  // namespace

TEST_CASE("5i.14 A bank goes on without any one of three zones, and no money is made or lost",
          "[5i.14]") {
  simulate([](sim::Run& run) { lose_each_zone(run, transfer_client); });
}

TEST_CASE("5i.15 Transactions stay isolated while zones are lost and come back", "[5i.15]") {
  simulate([](sim::Run& run) { lose_each_zone(run, append_client); });
}
