// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5j: when a lease ends, and heartbeat rounds that overlap each other or a change of term.
#include <patina/cluster/leader_lease.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/lease_sequences.hpp>
#include <testkit/cluster/noted_reads.hpp>
#include <testkit/cluster/scripted_reads.hpp>

#include <optional>
#include <string>

using namespace testkit::cluster;
using testkit::step;
using testkit::noted_reads::LeaderLease;

namespace {

// A leader in term 3. Its lease lasts for 350 ms, and the others answer after 20 ms.
class Reader {
 public:
  Reader() = default;
  Reader(const Reader&) = delete;
  Reader& operator=(const Reader&) = delete;
  ~Reader() { stage.pass(1s); }  // waits until all rounds have ended

  // Begins a read without waiting for its end. The result says whether the read used the lease.
  std::string read() {
    const int before = office.rounds;
    stage.executor.spawn(lease.still_leads(office)).detach();
    stage.executor.run_until_stalled();
    return office.rounds == before ? "uses the lease" : "asks the others";
  }

  Stage stage;
  ScriptedOffice office{stage};
  LeaderLease lease;
};

class LearnersLease final : public LeaseUnderTest {
 public:
  void begin() override { lease_.emplace(); }
  Task<bool> still_leads(patina::cluster::Leadership& leadership) override {
    return lease_->still_leads(leadership);
  }
  void give_up(Term term) override { lease_->give_up(term); }

 private:
  std::optional<patina::cluster::LeaderLease> lease_;
};

}  // namespace

TEST_CASE("5j.14 The end of a lease is not included", "[5j.14]") {
  Reader leader;
  leader.office.answers_after = 0ms;
  leader.read();
  step("the others have answered at once; read exactly lease_length() later");
  leader.stage.pass(350ms);
  CHECK(leader.read() == "asks the others");
}

TEST_CASE("5j.15 A lease lasts for lease_length(), and only a new round makes a new one",
          "[5j.15]") {
  Reader leader;
  leader.office.length = 900ms;
  leader.read();
  step("lease_length() is 900 ms; read after 899 ms");
  leader.stage.pass(899ms);
  CHECK(leader.read() == "uses the lease");
  step("that read has not made the lease longer; read after 901 ms");
  leader.stage.pass(2ms);
  CHECK(leader.read() == "asks the others");
  step("that round gives a new lease; read 899 ms after its question");
  leader.stage.pass(899ms);
  CHECK(leader.read() == "uses the lease");
  step("begin again with a new leader, and take random steps");
  LearnersLease lease;
  check_lease_sequences(lease);
}

TEST_CASE("5j.16 There is no lease until the others have answered", "[5j.16]") {
  Reader leader;
  leader.read();
  step("10 ms after the question, the answers are still under way");
  leader.stage.pass(10ms);
  CHECK(leader.read() == "asks the others");
}

TEST_CASE("5j.17 The answer to an older round does not make the lease shorter", "[5j.17]") {
  Reader leader;
  step("round 1 is asked at 0 ms, and will be answered at 300 ms");
  leader.office.answers_after = 300ms;
  leader.read();
  step("round 2 is asked at 200 ms, and will be answered at 220 ms: its lease ends at 550 ms");
  leader.stage.pass(200ms);
  leader.office.answers_after = 20ms;
  leader.read();
  step("both answers arrive; read at 500 ms");
  leader.stage.pass(300ms);
  CHECK(leader.read() == "uses the lease");
}

TEST_CASE("5j.18 A lease belongs to the term in which the others were asked", "[5j.18]") {
  Reader leader;
  step("the others are asked in term 3, and the node is in term 5 when their answer comes");
  leader.office.meanwhile = [&] { leader.office.in_term = Term{5}; };
  leader.read();
  leader.stage.pass(50ms);
  CHECK(leader.read() == "asks the others");
  step("the answer to a question of term 5 gives a lease in term 5");
  leader.stage.pass(50ms);
  CHECK(leader.read() == "uses the lease");
}

TEST_CASE("5j.19 give_up forbids leases in its own term, and in no later one", "[5j.19]") {
  Reader leader;
  step("the leader hands over in term 3 before it has had a lease; then a majority answers");
  leader.lease.give_up(Term{3});
  leader.read();
  leader.stage.pass(50ms);
  CHECK(leader.read() == "asks the others");
  step("it leads again in term 4, and a majority answers");
  leader.stage.pass(50ms);
  leader.office.in_term = Term{4};
  leader.read();
  leader.stage.pass(50ms);
  CHECK(leader.read() == "uses the lease");
}
