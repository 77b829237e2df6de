// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/lease_sequences.hpp>

#include <testkit/check.hpp>
#include <testkit/cluster/scripted_reads.hpp>
#include <testkit/notes.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <vector>

namespace testkit::cluster {
namespace {

const Reach lease_reach("5j lease",
                        {"read", "give up", "lead again", "cancel", "a majority answers",
                         "a round fails", "an earlier term is answered"});

// This is a global because check_sequences() cannot pass it to the constructor of a model.
LeaseUnderTest* lease_under_test = nullptr;

class LeaseSequence {
 public:
  explicit LeaseSequence(Dice& dice) {
    office_.length = std::chrono::milliseconds(std::array{350, 50, 1050, 351}.at(dice.below(4)));
    office_.in_term = Term{1 + dice.below(3)};
    step(numbered("a new LeaderLease, in term ", office_.in_term.value()) +
         numbered("; lease_length() is ", office_.length.count()) + " ms");
    lease_under_test->begin();
  }

  void read(Dice& dice) {
    const std::size_t delay_ms = 50 * (dice.one_in(2) ? dice.below(12) : 1);
    office_.answers_after = std::chrono::milliseconds(delay_ms);
    office_.is_heard = !dice.one_in(8);
    step(numbered("read; a round would take ", delay_ms) +
         (office_.is_heard ? " ms" : " ms, and fail"));
    lease_reach.count("read", *this);
    const bool may_skip = has_lease();
    const bool must_skip = may_skip && office_.now() < term_.sure_until;
    const int rounds = office_.rounds;
    reads_.push_back({stage_.executor.spawn(await_answer()), office_.now()});
    stage_.executor.run_until_stalled();
    if (office_.rounds != rounds) {
      reads_.back().due += office_.answers_after;
      check(!must_skip, "reads.lease", "a read during a lease sends no message");
    } else if (term_.is_given_up) {
      check(false, "reads.handover", "after give_up, each read of this term asks the others");
    } else {
      check(may_skip, "reads.lease-span", "a read without a lease asks the others");
    }
    // Sometimes let time pass after a read. A series of reads can then start its confirmation
    // rounds at different times, while earlier rounds are still unanswered.
    if (dice.one_in(3)) wait(dice);
  }

  void wait(Dice& dice) {
    const patina::Time::duration left = term_.proven_until - office_.now();
    patina::Time::duration passed = std::chrono::milliseconds(50 * (1 + dice.size(7)));
    if (dice.one_in(3) && left > 1ns) {
      passed = dice.one_in(2) ? left - 1ns : left;
      step(passed == left ? "wait until lease_length() after the newest round that has succeeded"
                          : "wait until 1 ns before the end of the lease that the rounds prove");
    } else {
      step(numbered("wait for ", passed / 1ms) + " ms");
    }
    stage_.executor.block_on(patina::sleep_for(passed));
    stage_.executor.run_until_stalled();
  }

  void lead_again(Dice& dice) {
    lease_reach.count("lead again", *this);
    office_.in_term = office_.in_term + (dice.one_in(8) ? 1ULL << 32 : 1 + dice.below(2));
    step(numbered("the node leads again, in term ", office_.in_term.value()));
    follows_hand_over_ = term_.is_given_up;
    term_ = {};
  }

  void give_up(Dice&) {
    step(numbered("give_up in term ", office_.in_term.value()));
    lease_reach.count("give up", *this);
    lease_under_test->give_up(office_.in_term);
    term_.is_given_up = true;
  }

  void cancel(Dice& dice) {
    if (reads_.empty()) return;
    const std::size_t number = dice.below(reads_.size());
    step(numbered("drop the Task of read ", number + 1) + " of those that still wait");
    lease_reach.count("cancel", *this);
    reads_.erase(reads_.begin() + static_cast<std::ptrdiff_t>(number));
    stage_.executor.run_until_stalled();
  }

  void compare() {
    std::erase_if(reads_, [](const Read& each) { return each.handle.is_finished(); });
    const auto is_overdue = [&](const Read& each) { return each.due < office_.now(); };
    check(std::none_of(reads_.begin(), reads_.end(), is_overdue), "reads.lease",
          "a read ends with the answer to its round");
  }

  Kinds kinds() const {
    const patina::Time now = office_.now();
    const bool was_answered = term_.proven_until != patina::Time{};
    return {{"no answer in this term yet", !was_answered},
            {"a lease", has_lease()},
            {"the lease is over", was_answered && now >= term_.proven_until},
            {"given up", term_.is_given_up},
            {"given up during a lease", term_.is_given_up && now < term_.proven_until},
            {"the term before was given up", follows_hand_over_},
            {"an earlier term has been answered", term_.late_answers > 0},
            {"several reads wait", reads_.size() > 1}};
  }

 private:
  struct Read {
    patina::JoinHandle<void> handle;
    patina::Time due;
  };

  struct TermState {
    patina::Time proven_until{};  // the end of the longest lease that a solution may have
    patina::Time sure_until{};    // the end of the shortest lease that a solution may have
    bool is_given_up = false;
    int late_answers = 0;  // how many rounds of earlier terms were answered in this term
  };

  bool has_lease() const { return !term_.is_given_up && office_.now() < term_.proven_until; }

  Task<> await_answer() {
    const Term term = office_.in_term;
    const patina::Time until = office_.now() + office_.lease_length();
    const int rounds = office_.rounds, late_answers = term_.late_answers;
    const bool is_heard = office_.is_heard;
    const bool answer = co_await lease_under_test->still_leads(office_);
    if (office_.rounds == rounds) {
      check(answer, "reads.lease", "a read that asks nobody says yes");
      co_return;
    }
    check(is_heard || !answer, "reads.fresh", "a read says no if its round has failed");
    if (term != office_.in_term) {
      // The contract allows a late answer from an earlier term to erase the current lease, so the
      // solution is no longer required to have a lease.
      lease_reach.count("an earlier term is answered", *this);
      term_.sure_until = {};
      ++term_.late_answers;
    } else if (is_heard) {
      lease_reach.count("a majority answers", *this);
      check(answer, "reads.lease", "a read says yes if a majority has answered, however late");
      term_.proven_until = std::max(term_.proven_until, until);
      if (late_answers == term_.late_answers) term_.sure_until = std::max(term_.sure_until, until);
    } else {
      // The model's lease stays as it is, because the contract says that the answer to an older
      // round of the same term does not shorten the lease.
      lease_reach.count("a round fails", *this);
    }
  }

  Stage stage_;
  ScriptedOffice office_{stage_};
  TermState term_;
  bool follows_hand_over_ = false;
  std::vector<Read> reads_;
};

}  // namespace

void check_lease_sequences(LeaseUnderTest& lease) {
  const NotesPaused paused;
  lease_under_test = &lease;
  using Draw = LeaseSequence;
  check_sequences<Draw>({&Draw::read, &Draw::wait, &Draw::read, &Draw::read, &Draw::wait,
                         &Draw::lead_again, &Draw::give_up, &Draw::cancel},
                        30'000, Shrink::numbers);
}

}  // namespace testkit::cluster
