// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A model of the leader lease (5j) for check_sequences. Heartbeat rounds overlap, fail or are
// cancelled, while terms change and the leader transfers its leadership.
//
// While the heartbeat replies so far prove that the leader holds a lease, a read must not start a
// heartbeat round. At all other times, a read must start one. As an exception, after a failed round
// or a reply from an earlier term, a solution may start extra rounds until the next term. The
// course's tests use the stricter lease_sequences.hpp. This model is kept for learners' own tests.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/leader_lease.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/scripted_reads.hpp>
#include <testkit/sequences.hpp>

#include <algorithm>
#include <chrono>
#include <vector>

namespace testkit::cluster {

class LeaseModel {
 public:
  void read(Dice& dice) {
    const std::size_t delay_ms = 50 * (dice.one_in(3) ? dice.below(12) : 1);
    office_.answers_after = std::chrono::milliseconds(delay_ms);
    office_.is_heard = !dice.one_in(10);
    step(numbered("read; a round would take ", delay_ms) +
         (office_.is_heard ? " ms" : " ms, and fail"));
    const bool has_lease = !term_.is_given_up && office_.now() < term_.lease_end;
    const bool may_ask = !has_lease || term_.is_in_doubt;
    const int rounds = office_.rounds;
    reads_.push_back(stage_.executor.spawn(await_answer()));
    stage_.executor.run_until_stalled();
    if (office_.rounds != rounds)
      check(may_ask, "reads.lease", "a read during a lease sends no message");
    else if (term_.is_given_up)
      check(false, "reads.handover", "after give_up, each read of this term asks the others");
    else
      check(has_lease, "reads.lease-span", "a read without a lease asks the others");
    // Without this wait, no time would pass between consecutive reads, and their rounds would all
    // start at the same moment.
    if (dice.one_in(2)) wait(dice);
  }

  void wait(Dice& dice) {
    const std::size_t passed_ms = 50 * (1 + dice.size(7));
    step(numbered("wait for ", passed_ms) + " ms; a lease lasts for 350 ms");
    stage_.pass(std::chrono::milliseconds(passed_ms));
    stage_.executor.run_until_stalled();
  }

  void lead_again(Dice& dice) {
    office_.in_term = office_.in_term + 1 + dice.below(2);
    step(numbered("the node leads again, in term ", office_.in_term.value()));
    term_ = {};
  }

  void give_up(Dice&) {
    step(numbered("give_up in term ", office_.in_term.value()));
    lease_.give_up(office_.in_term);
    term_.is_given_up = true;
  }

  void cancel(Dice&) {
    if (reads_.empty()) return;
    step("drop the Task of the newest read");
    reads_.pop_back();
    stage_.executor.run_until_stalled();
  }

  void compare() const {}

 private:
  struct TermState {
    patina::Time lease_end{};
    bool is_given_up = false;
    bool is_in_doubt = false;
  };

  Task<> await_answer() {
    const Term term = office_.in_term;
    const patina::Time asked = office_.now();
    const int rounds = office_.rounds;
    const bool is_heard = office_.is_heard;
    const bool answer = co_await lease_.still_leads(office_);
    if (office_.rounds == rounds) {
      check(answer, "reads.lease", "a read that asks nobody says yes");
    } else if (is_heard && term == office_.in_term) {
      check(answer, "reads.lease", "a read says yes if a majority has answered, however late");
      term_.lease_end = std::max(term_.lease_end, asked + office_.lease_length());
    } else {
      check(is_heard || !answer, "reads.fresh", "a read says no if its round has failed");
      term_.is_in_doubt = true;
    }
  }

  Stage stage_;
  ScriptedOffice office_{stage_};
  patina::cluster::LeaderLease lease_;
  TermState term_;
  std::vector<patina::JoinHandle<void>> reads_;
};

}  // namespace testkit::cluster
