// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5j: responses that arrive out of order, and a leadership transfer that is announced twice.
#include <patina/cluster/leader_lease.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/noted_reads.hpp>
#include <testkit/cluster/scripted_reads.hpp>

using namespace testkit::cluster;
using testkit::step;
using testkit::noted_reads::LeaderLease;

TEST_CASE("5j.24 A late answer of an earlier term does not undo a hand-over", "[5j.24]") {
  Stage stage;
  ScriptedOffice office(stage);
  LeaderLease lease;
  step("a round of term 3 will be answered after 100 ms");
  office.answers_after = 100ms;
  const auto slow_round = stage.executor.spawn(lease.still_leads(office));
  stage.pass(10ms);
  step("the node leads again in term 5, and calls give_up twice");
  office.in_term = Term{5};
  lease.give_up(Term{5});
  lease.give_up(Term{5});
  step("the old answer comes; after it, each of two reads asks the others");
  stage.pass(100ms);
  CHECK(stage.ended(lease.still_leads(office)));
  CHECK(stage.ended(lease.still_leads(office)));
  CHECK(office.rounds == 3);
}
