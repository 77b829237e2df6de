// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3i: tests a node's promise not to vote soon after it has heard a leader (leases rely on this),
// and its handling of timeout_now. Both are tested in every role and at every tick.
#include <testkit/catch.hpp>
#include <testkit/raft/drawn_cluster.hpp>
#include <testkit/raft/leasing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::Ticks;

namespace {

// This test sends no vote requests to a leader, because the rules of task 3e already make a leader
// ignore them.
const Reach promise_reach("3i promise",
                          {"tick", "hear a leader", "learn a newer term", "restart", "support",
                           "request_vote", "pre_vote", "request_vote of a transfer", "timeout_now"},
                          {{"request_vote", "leader"}, {"pre_vote", "leader"}});

// Node 6 is always a voter, so that this node never wins an election alone.
Config draw_member(Dice& dice) {
  Config config{.id = NodeId{1 + dice.below(5)},
                .configuration = draw_configuration(dice, 5),
                .features = leasing()};
  config.configuration.voters.emplace_back(6);
  if (dice.one_in(2)) config.configuration.old_voters = draw_configuration(dice, 5).voters;
  config.election_ticks_min = 3 + dice.below(8);
  config.election_ticks_max = config.election_ticks_min + dice.size(10);
  config.clock_drift_ticks_max = dice.size(config.election_ticks_min + 2);
  step("node " + to_string(config.id) + " starts in '" + text_of(config.configuration) +
       numbered("'; election_ticks_min is ", config.election_ticks_min));
  return config;
}

struct PromiseModel {
  Solo node;
  Ticks silent_ticks = 0;  // ticks since the node last heard a leader, or since it started
  bool has_heard_leader = false;

  explicit PromiseModel(Dice& dice) : node(draw_member(dice), {{Term{1}, {}, {}}, {}, {}}) {}

  const Configuration& members() const { return node.config().configuration; }
  bool is_voter() const { return members().is_voter(node.config().id); }
  bool is_bound() const { return silent_ticks < node.config().election_ticks_min; }
  std::uint64_t term() const { return node.term().value(); }
  At log_end() const { return {last_of(node), node.glance().last.term.value()}; }

  Kinds kinds() const {
    const bool is_new_voter = std::ranges::count(members().voters, node.config().id) > 0;
    return {{"bound since its start", is_bound() && !has_heard_leader},
            {"bound to a leader", is_bound() && has_heard_leader},
            {"the last tick of the promise", silent_ticks + 1 == node.config().election_ticks_min},
            {"the first tick without a promise", silent_ticks == node.config().election_ticks_min},
            {"follower", node.role() == Role::follower},
            {"pre-candidate", node.role() == Role::pre_candidate},
            {"candidate", node.role() == Role::candidate},
            {"leader", node.role() == Role::leader},
            {"it is only an old voter", is_voter() && !is_new_voter},
            {"it is no voter", !is_voter()}};
  }

  void tick(Dice& dice) {
    const Ticks ticks = 1 + dice.size(node.config().election_ticks_min);
    promise_reach.count("tick", *this);
    step(numbered("ticks pass: ", ticks));
    node.tick(ticks);
    silent_ticks += ticks;
  }

  void hear_leader(Dice& dice) {
    const std::uint64_t its_term = term() + (node.role() == Role::leader || dice.one_in(3) ? 1 : 0);
    promise_reach.count("hear a leader", *this);
    step(numbered("a heartbeat of term ", its_term) + " arrives");
    node.receive(append(other_leader, its_term, log_end()));
    silent_ticks = 0;
    has_heard_leader = true;
  }

  // The contract: "Learning of a newer term does not end the promise."
  void learn_term(Dice&) {
    promise_reach.count("learn a newer term", *this);
    step(numbered("a refused vote brings the term ", term() + 1));
    node.receive(no_vote(6, term() + 1));
  }

  void restart(Dice&) {
    promise_reach.count("restart", *this);
    step("the node restarts");
    node = Solo(node.config(), node.disk);
    silent_ticks = 0;
    has_heard_leader = false;
  }

  void support(Dice&) {
    promise_reach.count("support", *this);
    const Role role = node.role();
    if (role != Role::pre_candidate && role != Role::candidate) return;
    step(role == Role::candidate ? "all others vote for the node" : "all others grant pre-votes");
    for (const NodeId id : others_of(members(), node.config().id))
      if (node.role() == role)
        node.receive(role == Role::candidate ? vote(id.value(), term())
                                             : pre_vote(id.value(), term() + 1));
  }

  // While the promise holds, a node ignores vote requests. The contract: "Raft::dispatch drops such
  // requests, and ignores even their terms."
  void ask_for_vote(Dice& dice) {
    if (node.role() == Role::leader) return;
    const bool is_pre_vote = dice.one_in(2);
    promise_reach.count(is_pre_vote ? "pre_vote" : "request_vote", *this);
    step(std::string(is_pre_vote ? "a pre_vote" : "a request_vote") +
         numbered(" arrives; ticks since a leader was heard, or since the start: ", silent_ticks));
    const Message request = is_pre_vote ? pre_vote_request(6, term() + 1, log_end())
                                        : vote_request(6, term() + 1, log_end());
    const bool is_dropped = node.receive(request).empty() && node.term() < request.term;
    if (is_bound() || is_voter()) REQUIRE(is_dropped == is_bound());
  }

  // The promise not to vote does not apply to a leadership transfer. The contract: "The only
  // exception is an election that the leader itself asked for."
  void ask_for_transfer(Dice&) {
    promise_reach.count("request_vote of a transfer", *this);
    step_about("raft.wish-is-heard", "the successor that a leader has chosen asks for a vote");
    node.receive(wished_vote_request(6, term() + 1, log_end()));
    if (is_voter()) REQUIRE(node.glance().vote == NodeId{6});
  }

  // "A voter that is a follower in this term stands for election at once, without a pre-vote. [...]
  // All other nodes ignore timeout_now."
  void ask_to_lead(Dice& dice) {
    const Glance before = node.glance();
    const std::uint64_t its_term = term() + (dice.one_in(4) ? 1 : 0);
    const bool follows = before.role == Role::follower || its_term > term();
    promise_reach.count("timeout_now", *this);
    step_about("raft.asked-to-lead", numbered("timeout_now of term ", its_term) + " arrives");
    node.receive(timeout_now(other_leader, its_term));
    const bool stands = follows && is_voter();
    REQUIRE(node.role() == (stands ? Role::candidate : follows ? Role::follower : before.role));
    REQUIRE(term() == its_term + (stands ? 1 : 0));
    const std::vector<Message> requests = node.sent(MessageType::request_vote);
    REQUIRE(requests.empty() == !stands);
    check(std::ranges::all_of(requests, &Message::is_transfer),
          "each request_vote of this election is marked with is_transfer");
  }

  void compare() {
    node.pump();
    check(std::ranges::none_of(node.sent(), &Message::is_transfer), "raft.asked-to-lead",
          "an election that no timeout_now has begun is not marked with is_transfer");
  }
};

}  // namespace

TEST_CASE(
    "3i.41 In any role, a node keeps its promise to the tick, and takes over only when it may",
    "[3i.41]") {
  using M = PromiseModel;
  check_sequences<M>(
      {&M::tick, &M::tick, &M::hear_leader, &M::learn_term, &M::restart, &M::support, &M::support,
       &M::ask_for_vote, &M::ask_for_vote, &M::ask_for_transfer, &M::ask_to_lead},
      15'000, Shrink::numbers);
}
