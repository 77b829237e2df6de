// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3c: random changes to a node's State, interleaved with calls of the functions that produce and
// confirm a Ready.
#include <testkit/catch.hpp>
#include <testkit/raft/cluster_model.hpp>
#include <testkit/raft/drawn_state.hpp>
#include <testkit/raft/noted_readies.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace testkit::raft;

static const Reach ready_reach("3c Ready",
                               {"waits_for_disk", "has_work", "take_ready", "on_persisted",
                                "durable_index"},
                               // These combinations cannot occur. The contract: "There is only one
                               // Ready at a time; Raft makes sure of that."
                               {{"has_work", "a Ready is out"},
                                {"take_ready", "a Ready is out"},
                                {"has_work", "entries of the Ready that is out are replaced"},
                                {"take_ready", "entries of the Ready that is out are replaced"},
                                {"on_persisted", "no Ready is out"},
                                {"on_persisted", "just restarted"}});

struct ReadyModel : DrawnState {
  explicit ReadyModel(Dice& dice) { start(dice); }

  Kinds kinds() const {
    return all_kinds(
        {kinds_of_members(state->configuration),
         {{"follower", state->role == Role::follower},
          {"candidate", state->role == Role::candidate},
          {"leader", state->role == Role::leader},
          {"just restarted", readies == 0},
          {"a compacted log", state->log.base().index > Index{}},
          {"its term is not durable", durable_term < state->current_term},
          {"its own snapshot is new", new_snapshot != nullptr && !is_install},
          {"an installed snapshot is new", is_install},
          {"no Ready is out", !out},
          {"a Ready is out", out.has_value()},
          {"entries of the Ready that is out are replaced", out && out->is_replaced}}});
  }

  void vote_or_stand(Dice& dice) {
    if (state->role == Role::leader || dice.one_in(3)) {
      step("the node learns of a newer term");
      return follow_new_term();
    }
    if (state->voted_for == NodeId{} && dice.one_in(2)) {
      step("it votes in its current term");
      state->voted_for = NodeId{9};
      return;
    }
    step("it stands for election");
    start_election(*state);
    if (state->role != Role::candidate || dice.one_in(3)) return;
    write_all();  // a candidate can't win before its own vote is on disk
    step("it is elected");
    become_leader(*state);
  }

  // The contract of waits_for_disk: responses and RequestVote must wait for the disk. A leader's
  // messages wait only while its term is not durable. Pre-votes change nothing, so they never wait,
  // and the responses to them may wait or not.
  void send_message(Dice& dice) {
    using enum MessageType;
    const std::array types = {append_response, vote_response,  pre_vote,
                              request_vote,    append_entries, install_snapshot};
    const std::size_t choices = state->role == Role::leader ? 6 : 4;
    Message it = message(types[dice.below(choices)], 1, state->current_term.value());
    if (it.type == request_vote && state->role != Role::candidate) it.type = vote_response;
    if (it.type == pre_vote && state->role == Role::leader) it.type = append_entries;
    it.to = NodeId{9};
    it.is_granted = (it.type == append_response || it.type == vote_response) && dice.one_in(2);
    const bool is_leaders = it.type == append_entries || it.type == install_snapshot;
    const bool waits = is_leaders ? durable_term < state->current_term : it.type != pre_vote;
    step_about(waits ? "raft.persist-before-send" : "raft.leader-writes-in-parallel",
               "send " + describe(it));
    ready_reach.count("waits_for_disk", *this);
    REQUIRE(noted_readies::waits_for_disk(*state, it) == waits);
    (waits ? state->outbox.after_persist : state->outbox.now).push_back(it);
    if (!is_leaders || !waits) return;
    step_about("raft.persist-before-send", "timeout_now waits for the leader's term too");
    it.type = timeout_now;
    REQUIRE(noted_readies::waits_for_disk(*state, it));
  }

  bool has_work() const {
    return hard_state() != handed || handed_last < state->log.last() || new_snapshot != nullptr ||
           committed < state->commit_index || !state->outbox.now.empty() ||
           !state->outbox.after_persist.empty();
  }

  static bool is_range(patina::raft::IndexRange range, Index after, Index last) {
    return after == last ? range.is_empty() : range == patina::raft::IndexRange{after + 1, last};
  }

  void take() {
    step("take a Ready");
    ready_reach.count("take_ready", *this);
    const patina::raft::Outbox outbox = state->outbox;
    const HardState now = hard_state();
    const Index last = state->log.last();
    const Ready ready = noted_readies::take_ready(*state);
    REQUIRE(ready.number == ++readies);
    check(ready.now == outbox.now && ready.after_persist == outbox.after_persist,
          "a Ready has the messages of both outboxes");
    check(ready.snapshot == new_snapshot && ready.is_install == is_install,
          "a Ready has the snapshot of Persistence");
    check(is_range(ready.committed, committed, now.commit), "a Ready has the committed entries");
    const RuleScope scope("raft.writes-what-changed");
    check(ready.hard_state == (now == handed ? std::nullopt : std::optional(now)),
          "a Ready has the hard state iff it has changed");
    check(is_range(ready.append, handed_last, last), "a Ready appends the new entries");
    REQUIRE(ready.must_sync == (now.term != handed.term || now.vote != handed.vote || is_install ||
                                handed_last < last));
    handed = now;
    handed_last = last;
    committed = now.commit;
    new_snapshot = nullptr;
    is_install = false;
    out = Out{now.term, last};
  }

  // Reports the Ready as written to disk. After that, "A leader checks again what is committed."
  void persist() {
    step("the Ready is on disk");
    ready_reach.count("on_persisted", *this);
    durable = out->last;
    durable_term = out->term;
    out.reset();
    Index held = state->commit_index;
    const auto has_next = [&](NodeId id) {
      return (id == NodeId{1} ? durable : state->peer(id)->match_index) > held;
    };
    while (state->role == Role::leader && state->configuration.agrees(has_next)) ++held;
    const Index expected =
        state->log.matches(held, state->current_term) ? held : state->commit_index;
    noted_readies::on_persisted(*state, readies);
    const RuleScope scope("raft.leader-writes-in-parallel");
    REQUIRE(state->commit_index == expected);
  }

  void write(Dice&) {
    if (out) return persist();
    if (has_work()) take();
  }

  void write_all() {
    if (out) persist();
    take();
    persist();
  }

  void compare() {
    if (!out) {
      ready_reach.count("has_work", *this);
      REQUIRE(noted_readies::has_work(*state) == has_work());
    }
    // The contract of durable_index: "Up to here the current log is on disk." It does not say
    // whether entries that a snapshot covers count as durable, so indexes below the base are not
    // compared.
    ready_reach.count("durable_index", *this);
    const Index base = state->log.base().index;
    const RuleScope scope("raft.durable-index");
    REQUIRE(std::max(durable_index(*state), base) == std::max(durable, base));
  }
};

TEST_CASE("3c.70 In any sequence, and with large numbers, a Ready has all the work", "[3c.70]") {
  using R = ReadyModel;
  check_sequences<R>({&R::write, &R::write, &R::write, &R::append, &R::replace, &R::vote_or_stand,
                      &R::commit, &R::compact, &R::install, &R::send_message, &R::restart},
                     15'000, Shrink::numbers);
  if (broken_rules() > 0) return;
  using M = ClusterModel<'c'>;
  check_sequences<M>({&M::propose, &M::disturb, &M::time_out, &M::restart, &M::settle}, 1500,
                     Shrink::numbers);
}
