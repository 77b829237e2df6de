// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3i: whoever is asked to lead, and those whom it asks for their votes (thesis, 3.10, 4.2.3).
#include <testkit/catch.hpp>
#include <testkit/raft/leasing.hpp>
#include <testkit/raft/print.hpp>

#include <utility>

using namespace testkit;
using namespace testkit::raft;

namespace {

// What node 3 asks node 1 when node 2, its leader in this term, has asked it to lead.
Message request_of_asked(std::uint64_t term, std::vector<Entry> log) {
  Solo node = Solo::with(3, 3, leasing(), term, std::move(log));
  node.become_follower_of(2, term);
  node.receive(timeout_now(2, term));
  const std::vector<Message> asked = of_type(node.sent_to(1), MessageType::request_vote);
  REQUIRE(asked.size() == 1);
  return asked[0];
}

}  // namespace

TEST_CASE("3i.07 A follower that is asked to lead stands at once, without a pre-vote, and says why",
          "[3i.07]") {
  Solo node(leasing_config(3));
  node.become_follower_of(2, 4);
  step("its leader asks node 1 to lead");
  node.receive(timeout_now(2, 4));
  CHECK(node.role() == Role::candidate);
  CHECK(node.term() == Term{5});
  const std::vector<Message> asked = node.sent(MessageType::request_vote);
  REQUIRE(asked.size() == 2);
  for (const Message& message : asked) CHECK(message.is_transfer);
  step("it does not win, and its next election begins with a pre-vote again");
  node.tick_until(Role::pre_candidate);
  node.receive(pre_vote(2, node.term().value() + 1));
  const std::vector<Message> again = node.sent(MessageType::request_vote);
  REQUIRE(again.size() == 2);
  for (const Message& message : again) CHECK(!message.is_transfer);
  step("another follower is asked while its host has yet to write and apply its entries");
  Solo busy(leasing_config(3));
  busy.is_written_at_once = false;
  busy.receive(append(2, 4, {}, raft::log(1, {4, 4}), 1));
  busy.receive(timeout_now(2, 4));
  CHECK(busy.role() == Role::candidate);
}

TEST_CASE("3i.08 Only a voter that is a follower in this term can be asked to lead", "[3i.08]") {
  step("a learner");
  Config config = leasing_config(3);
  config.configuration.voters = voters({2, 3}).voters;
  config.configuration.learners = {NodeId{1}};
  Solo learner(config);
  learner.become_follower_of(2, 4);
  learner.receive(timeout_now(2, 4));
  CHECK(learner.role() == Role::follower);
  step("a follower, by a leader of an older term");
  Solo node(leasing_config(3));
  node.become_follower_of(2, 4);
  node.receive(timeout_now(3, 3));
  CHECK(node.role() == Role::follower);
  step("a pre-candidate");
  node.tick_until(Role::pre_candidate);
  node.receive(timeout_now(2, 4));
  CHECK(node.role() == Role::pre_candidate);
  step("a leader");
  node.become_leader();
  const Term term = node.term();
  node.receive(timeout_now(2, term.value()));
  CHECK(node.role() == Role::leader);
  CHECK(node.term() == term);
}

TEST_CASE(
    "3i.09 A node that hears a leader votes only for a candidate that the leader has chosen, if "
    "its log is up to date",
    "[3i.09]") {
  Solo node = Solo::with(1, 3, leasing(), 4, raft::log(1, {1, 4}));
  node.become_follower_of(2, 4);
  step("node 3 stands for election, and the leader has not asked it to");
  node.receive(vote_request(3, 5, {2, 4}));
  CHECK(node.term() == Term{4});
  step("the leader has asked node 3, but its log is older");
  CHECK(!node.answer(request_of_asked(4, raft::log(1, {1}))).is_granted);
  step("the leader has asked node 3, and its log is up to date");
  node.become_follower_of(2, 5);
  CHECK(node.answer(request_of_asked(5, raft::log(1, {1, 4}))).is_granted);
}

TEST_CASE(
    "3i.29 A candidate and a node outside of the configuration ignore timeout_now; an old voter "
    "obeys it",
    "[3i.29]") {
  step("a candidate gets timeout_now in its own term");
  Solo candidate(leasing_config(3));
  candidate.become_candidate();
  candidate.receive(timeout_now(2, 1));
  CHECK(candidate.term() == Term{1});
  Config config = leasing_config(3);
  config.configuration.voters = voters({2, 3}).voters;
  for (const bool is_old_voter : {false, true}) {
    step(is_old_voter ? "a follower that is only among the old voters gets it"
                      : "a follower outside of the configuration gets it");
    if (is_old_voter) config.configuration.old_voters = voters_up_to(3).voters;
    Solo node(config);
    node.become_follower_of(2, 4);
    node.receive(timeout_now(2, 4));
    CHECK(node.role() == (is_old_voter ? Role::candidate : Role::follower));
  }
  step("an old voter that is about to become a learner gets it");
  config.configuration.learners = {NodeId{1}};
  Solo demoted(config);
  demoted.become_follower_of(2, 4);
  demoted.receive(timeout_now(2, 4));
  CHECK(demoted.role() == Role::candidate);
}
