// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: transactions over four regions while nodes crash, disks fail and the network comes apart.
#include <testkit/cluster/workload.hpp>

#include <testkit/catch.hpp>
#include <testkit/check.hpp>

using namespace testkit::cluster;
using sim::simulate;
using testkit::step;

namespace {

// Ten seconds of faults; of the three nodes one is down at most.
sim::Swarm draw_faults(sim::Run& run) {
  sim::SwarmLimits limits;
  limits.safety = 10s;
  limits.down_max = 1;
  sim::Swarm swarm = sim::draw_swarm(run.seed(), limits);
  for (const auto& [name, value] : swarm.drawn) run.tell(name, value);
  return swarm;
}

}  // namespace

TEST_CASE("5e.11 Transactions over four regions are isolated, while one of them splits",
          "[5e.11]") {
  simulate([](sim::Run& run) {
    testkit::cluster::Nodes<Member> nodes(run.world(), members(3));
    Notes notes(run);
    for (int i = 0; i < 3; ++i) nodes.add();
    run.world().run_for(2s);
    Workload workload(nodes, notes);
    for (const char* const key : {"c", "e", "g"}) {
      step(std::string("split at ") + key + " while clients work");
      bool is_split = false;
      nodes.act(NodeId{1}, [&](Member& member) { member.run(split_at(member, key, is_split)); });
      workload.keep_going(2s);
      testkit::check(is_split, "routes.progress", "a region splits within two seconds");
    }
    notes.is_over = true;
    run.world().run_for(5s);
    testkit::check(notes.committed > 50, "routes.progress", "clients get something done");
    for (const NodeId id : nodes.ids())
      testkit::check(nodes.find(id)->node()->silent().empty(), "routes.progress",
                     "every node hears all others");
    judge(notes);
  });
}

TEST_CASE("5e.12 No fault of nodes, disks and network breaks a transaction", "[5e.12]") {
  simulate(sim::seeds(2), [](sim::Run& run) {
    testkit::cluster::Nodes<Member> nodes(run.world(), members(3));
    Notes notes(run);
    for (int i = 0; i < 3; ++i) nodes.add();
    run.world().run_for(2s);
    bool is_split[7] = {};
    const char* const keys[] = {"c", "e", "g", "b", "d", "f", "h"};
    const auto split = [&](int i) {
      nodes.act(NodeId{1},
                [&, i](Member& member) { member.run(split_at(member, keys[i], is_split[i])); });
    };
    for (int i = 0; i < 3; ++i) split(i);
    sim::Nemesis nemesis(run.world(), draw_faults(run), {1, 2, 3});
    Workload workload(nodes, notes);
    step("faults begin, while clients work and regions split");
    nemesis.begin();
    for (int i = 3; i < 7; ++i) {
      workload.keep_going(2s);
      split(i);  // while clients write to that region
    }
    workload.keep_going(2s);
    step("all faults end");
    nemesis.heal();
    const std::uint64_t before = notes.committed;
    workload.keep_going(15s);
    testkit::check(notes.committed > before, "routes.progress",
                   "once all is well, clients get something done again");
    notes.is_over = true;
    run.world().run_for(5s);
    step("judge the history of all transactions");
    judge(notes);
  });
}

TEST_CASE("5e.13 Money is neither made nor lost, whatever fails", "[5e.13]") {
  simulate(sim::seeds(2), [](sim::Run& run) {
    testkit::cluster::Nodes<Member> nodes(run.world(), members(3));
    Notes notes(run);
    for (int i = 0; i < 3; ++i) nodes.add();
    bool is_open = false, is_split = false;
    nodes.act(NodeId{1}, [&](Member& member) { member.run(open_bank(member, is_open)); });
    run.world().run_for(3s);
    testkit::check(is_open, "routes.progress", "the bank opens");
    nodes.act(NodeId{1}, [&](Member& member) { member.run(split_at(member, "d", is_split)); });
    sim::Nemesis nemesis(run.world(), draw_faults(run), {1, 2, 3});
    Workload workload(nodes, notes, transfer_client);
    step("faults begin, while clients transfer money");
    nemesis.begin();
    workload.keep_going(10s);
    step("all faults end");
    nemesis.heal();
    const std::uint64_t before = notes.committed;
    workload.keep_going(10s);
    testkit::check(notes.committed > before, "routes.progress",
                   "once all is well, money moves again");
  });
}
