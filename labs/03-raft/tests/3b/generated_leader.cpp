// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3b: random sequences of inputs to a leader, with any members and any inherited log.
#include <testkit/catch.hpp>
#include <testkit/raft/driven_node.hpp>
#include <testkit/raft/played_follower.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace testkit::raft;

// This test leaves out two states that need the rules of later tasks. Test 3c.70 covers a leader
// whose own entries are not durable yet. Test 3d.63 covers a follower that needs compacted entries,
// and 3b.73 checks the parts of both cases that belong to 3b.
static const Reach leader_reach("3b leader", {"begin_leadership", "append_commands", "a heartbeat",
                                              "an agreement", "a refusal",
                                              "advance_commit after a change of members"});

struct LeaderModel {
  DrivenNode node;
  // The terms of the leader's log entries. All are even, so that the test can use odd terms for
  // entries that only a follower has.
  LogTerms terms = {0};
  std::map<NodeId, PlayedFollower> followers;
  std::deque<Message> network;
  std::vector<Message> refusals;  // the rejections that the leader has received
  Configuration members = node.members();
  Index commit;

  static Config draw_config(Dice& dice) {
    Config config{.id = NodeId{1}, .configuration = draw_members(dice, 8), .features = {true}};
    config.message_entries_max = 1 + dice.size(300);
    config.message_bytes_max = dice.size(10'000);
    config.tells_commit_at_once = dice.one_in(2);
    if (dice.one_in(12)) config.message_entries_max = UINT32_MAX;
    if (dice.one_in(12)) config.message_bytes_max = UINT64_MAX;
    step(numbered("a message has at most ", config.message_entries_max) +
         numbered(" entries, and ", config.message_bytes_max) + " bytes");
    return config;
  }

  explicit LeaderModel(Dice& dice) : node(draw_config(dice)) {
    for (std::uint64_t term = 2, last = 2 * dice.below(4); term <= last; term += 2)
      terms.insert(terms.end(), 1 + dice.size(5), term);
    restart_and_lead(dice);
  }

  Kinds kinds() const {
    const Glance now = node.glance();
    const bool is_own_committed = Term{terms[commit.value()]} == now.term;
    return all_kinds({node.log_kinds(),
                      node.member_kinds(),
                      {{"no entry of its term is committed", !is_own_committed},
                       {"all entries are committed", commit == now.last.index}}});
  }

  std::uint64_t base() const { return node.glance().base.index.value(); }

  // Creates a follower for each new member. Its log is a prefix of the leader's log, perhaps
  // followed by uncommitted entries that the leader does not have.
  void meet_followers(Dice& dice) {
    std::erase_if(followers, [&](const auto& each) { return !members.has(each.first); });
    std::erase_if(network, [&](const Message& it) {
      return !followers.contains(it.to) && !followers.contains(it.from);
    });
    std::erase_if(refusals, [&](const Message& it) { return !followers.contains(it.from); });
    for (const NodeId id : members.everyone()) {
      if (id == NodeId{1} || followers.contains(id)) continue;
      const std::size_t common = terms.size() - 1 - dice.size(terms.size() - 1 - base());
      LogTerms held(terms.data(), terms.data() + common + 1);
      const std::uint64_t lost_term = held.back() + (common == 0 || dice.one_in(2) ? 1 : 0);
      const std::size_t lost = Term{lost_term} < node.term() ? dice.size(6) : 0;
      held.insert(held.end(), lost, lost_term);
      followers[id] = {held, !dice.one_in(4)};
      step("node " + to_string(id) + numbered(" has the log up to ", common) +
           numbered(", and then ", lost) + numbered(" entries of term ", lost_term));
    }
  }

  void restart_and_lead(Dice& dice) {
    const std::uint64_t last = terms.size() - 1;
    const std::uint64_t first = dice.one_in(2) ? 1 + dice.below(last + 1) : 1;
    Restored stored{{Term{terms.back() + 1}, {}, {}}, {}, {}};
    if (first > 1) stored.snapshot = snapshot({first - 1, terms[first - 1]}, members, "");
    stored.entries = log(first, LogTerms(terms.data() + first, terms.data() + last + 1));
    node.restart(stored);
    commit = Index{first - 1};
    step("node 1 of " + text_of(members) + " restarts as " + describe(node.glance()));
    followers.clear();
    network.clear();
    refusals.clear();
    meet_followers(dice);
    step("it is elected");
    leader_reach.count("begin_leadership", *this);
    node.win_election();
    terms.push_back(node.term().value());
    compare();
  }

  void lead_again(Dice& dice) {
    if (!dice.one_in(3) || terms.size() > 200) return;
    if (dice.one_in(2)) members = draw_members(dice, 8);
    node.rules().step_down();
    node.rules().use_configuration(members);
    restart_and_lead(dice);
  }

  void propose(Dice& dice) {
    std::vector<Bytes> commands(1 + dice.size(terms.size() < 20 ? 100 : 0));
    const std::size_t size = dice.size(20);
    const std::size_t kinds_of_size = 1 + dice.below(3);
    for (std::size_t i = 0; i < commands.size(); ++i)
      commands[i] = Bytes(std::string(size >> (i % kinds_of_size), 'x'));
    step(numbered("propose commands: ", commands.size()));
    leader_reach.count("append_commands", *this);
    const patina::raft::Proposed proposed = node->propose(commands);
    REQUIRE(proposed.first == Index{terms.size()});
    terms.insert(terms.end(), commands.size(), node.term().value());
    REQUIRE(proposed.last == Index{terms.size() - 1});
    REQUIRE(proposed.term == node.term());
  }

  void beat(Dice&) {
    step("a heartbeat is due");
    leader_reach.count("a heartbeat", *this);
    node.tick();
    const auto before = std::ssize(network);
    compare();
    // The contract: "A heartbeat is always sent, even without entries."
    for (const auto& [id, follower] : followers)
      check(std::ranges::count(network.begin() + before, network.end(), id, &Message::to) > 0,
            "each peer gets a message with each heartbeat");
  }

  void deliver(const Message& it) {
    if (it.to != NodeId{1}) {
      network.push_back(followers.at(it.to).answer(it, base()));
      network.back().to = NodeId{1};
      return;
    }
    leader_reach.count(it.is_granted ? "an agreement" : "a refusal", *this);
    PlayedFollower& follower = followers.at(it.from);
    if (!it.is_granted) return deliver_refusal(it, follower);
    follower.confirmed = std::max(follower.confirmed, it.log_index);
    follower.is_probed = false;
    node->step(it);
    node.expect_confirmed(it.from.value(), follower.confirmed.value());
  }

  // The contract: "Ignore a refusal at or below match_index. While a probe is out, also ignore
  // refusals of every other place."
  void deliver_refusal(const Message& it, PlayedFollower& follower) {
    refusals.push_back(it);
    const Index before = progress_of(node, it.from).next_index;
    node->step(it);
    const Index after = progress_of(node, it.from).next_index;
    if (it.log_index <= follower.confirmed || (follower.is_probed && it.log_index + 1 != before))
      check(after == before, "raft.progress", "an outdated refusal does not move next_index");
    if (after < before) follower.is_probed = follower.is_probe_due = true;
  }

  void disturb(Dice& dice) {
    if (network.empty()) return;
    const auto at = network.begin() + static_cast<std::ptrdiff_t>(dice.below(network.size()));
    const Message it = *at;
    const std::size_t fate = dice.below(6);
    step((fate == 1 ? "lose " : fate == 2 ? "deliver a copy of " : "deliver ") + describe(it));
    if (fate != 2) network.erase(at);
    if (fate != 1) deliver(it);
  }

  // Has every follower confirmed the leader's whole log?
  bool is_replicated() const {
    return std::ranges::all_of(followers, [&](const auto& each) {
      return each.second.confirmed == Index{terms.size() - 1};
    });
  }

  void heal(Dice& dice) {
    if (network.empty() || !dice.one_in(3)) return;
    step("three heartbeats, and all messages arrive");
    for (int beats = 0, left = 100'000; beats < 3; ++beats) {
      node.tick();
      for (compare(); !network.empty() && --left > 0; compare()) {
        deliver(network.front());
        network.pop_front();
        // From now on, each message may cause a few more, but not an endless exchange.
        if (is_replicated()) left = std::min(left, 1000 + 10 * static_cast<int>(network.size()));
      }
    }
    for (const auto& [id, follower] : followers)
      check(follower.terms == terms, "node " + to_string(id) + " has the leader's log");
    check(network.empty(), "raft.few-messages", "the leader stops sending when the logs are equal");
    if (dice.one_in(2)) compact(dice);
    if (dice.one_in(2)) repeat_answers(dice);
  }

  // The contract: "Answers may come late or twice."
  void repeat_answers(Dice& dice) {
    if (refusals.empty()) return;
    const Message refusal = refusals[dice.below(refusals.size())];
    Message agreement = accept(refusal.from.value(), refusal.term.value(),
                               followers.at(refusal.from).confirmed.value());
    agreement.to = NodeId{1};
    for (const Message& it : {refusal, agreement}) {
      if (it.is_granted && it.log_index == Index{}) return;
      step("deliver again " + describe(it));
      deliver(it);
      compare();
    }
  }

  void change_members(Dice& dice) {
    if (!dice.one_in(3)) return;
    members = draw_members(dice, 8);
    step("the members change to " + text_of(members));
    leader_reach.count("advance_commit after a change of members", *this);
    meet_followers(dice);
    node.rules().use_configuration(members);
  }

  // Compacts only entries that all followers have, because sending a snapshot needs task 3d.
  void compact(Dice& dice) {
    Index index = node.glance().applied;
    for (const auto& [id, follower] : followers) index = std::min(index, follower.confirmed);
    if (index <= Index{base()}) return;
    if (dice.one_in(2)) index = index - dice.size(index.value() - base() - 1);
    step("the log is compacted up to " + to_string(index));
    node->compact(index, Bytes());
  }

  // The contract: "A message with entries has as many as its limits allow."
  void check_entries(const Message& it) {
    PlayedFollower& follower = followers.at(it.to);
    check(std::exchange(follower.is_probe_due, false) || !follower.is_probed, "raft.probe",
          "after a probe, no more entries are sent until the peer has agreed");
    const auto fits = [&](std::size_t entries, std::size_t size) {
      return entries <= node.config().message_entries_max &&
             size <= node.config().message_bytes_max;
    };
    std::size_t bytes = 0;
    for (const Entry& each : it.entries) bytes += each.data.size();
    check(it.entries.size() == 1 || fits(it.entries.size(), bytes), "raft.few-messages",
          "a message keeps its limits");
    const Index next = it.entries.back().index + 1;
    if (next < Index{terms.size()})
      check(!fits(it.entries.size() + 1, bytes + node->entry(next).data.size()),
            "raft.full-messages", "a message with entries has as many as its limits allow");
  }

  // The contract: "Moves commit_index up to that index, if its entry is of current_term." A
  // majority is "more than half of `voters`", so the leader counts itself only in the voter lists
  // that contain it.
  void compare() {
    node.pump();
    for (Message& it : node.sent()) {
      if (!it.entries.empty()) check_entries(it);
      network.push_back(std::move(it));
    }
    Index held = commit;
    const auto has_next = [&](NodeId id) {
      return id == NodeId{1} || followers.at(id).confirmed > held;
    };
    while (held < Index{terms.size() - 1} && members.agrees(has_next)) ++held;
    const Glance now = node.glance();
    if (Term{terms[held.value()]} == now.term) commit = held;
    check(now.commit <= commit || now.commit > held, "raft.commit-own-term",
          "an entry of an earlier term is not committed by counting its copies");
    check(now.commit == commit, "raft.commit-majority",
          "commit_index is the highest index of this term that a majority has confirmed");
    REQUIRE(now.last == At{terms.size() - 1, terms.back()}.entry());
    node.forget_output();
  }
};

TEST_CASE("3b.67 With any limits and any faults, a leader commits and repairs", "[3b.67]") {
  using M = LeaderModel;
  check_sequences<M>(
      {&M::propose, &M::disturb, &M::disturb, &M::disturb, &M::beat, &M::repeat_answers, &M::heal,
       &M::change_members, &M::compact, &M::lead_again},
      10'000, Shrink::numbers);
}
