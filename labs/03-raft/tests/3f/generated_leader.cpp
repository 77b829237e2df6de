// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3f: random changes of a leader's members, with any ids and acknowledgements in any order.
#include <testkit/catch.hpp>
#include <testkit/raft/changing.hpp>
#include <testkit/raft/drawn_cluster.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/slow_machine.hpp>
#include <testkit/rule.hpp>

#include <optional>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::Proposed;
using patina::raft::Refusal;

namespace {

constexpr std::uint64_t nodes = 5;

// The last pair cannot occur: to remove a peer, a leader must first commit an entry of its term.
const Reach change_reach("3f leader",
                         {"a valid change", "an invalid change", "a command", "an acknowledgement",
                          "an answer of an earlier session", "a heartbeat", "compact", "depose"},
                         {{"an answer of an earlier session",
                           "no entry of its term is committed"}});

struct ChangeModel {
  struct Member {
    Index match;
    std::optional<std::uint64_t> session;  // from the first message to this peer
    bool is_owed_entry = false;            // the peer must be sent the new configuration now
  };
  Solo node;
  NodeId self = node.config().id;
  Configuration members = node.config().configuration;
  Index changed_at;  // the index of the entry that holds `members`
  Index no_op;
  Index last;
  Index commit;
  bool leads = false;
  std::map<NodeId, Member> peers;
  std::set<NodeId> just_removed;
  std::map<NodeId, std::set<std::uint64_t>> old_sessions;

  explicit ChangeModel(Dice& dice) : node(draw_voter(dice, nodes, only_membership())) {
    draw_machine_speed(dice, node);
    elect();
  }

  bool is_busy() const { return commit < no_op || commit < changed_at || members.is_joint(); }

  Kinds kinds() const {
    const auto is_back = [&](const auto& each) { return peers.contains(each.first); };
    return {{"no entry of its term is committed", commit < no_op},
            {"a joint configuration", members.is_joint()},
            {"a plain configuration is not committed", !members.is_joint() && commit < changed_at},
            {"no change is under way", !is_busy()},
            {"it is the only voter", members.agrees([&](NodeId id) { return id == self; })},
            {"it is no voter", !members.is_voter(self)},
            {"a peer has a lower id", !peers.empty() && peers.begin()->first < self},
            {"a removed node is back", std::ranges::any_of(old_sessions, is_back)}};
  }

  // "If the voters differ, this entry is joint". The entry after a joint one drops old_voters.
  Configuration next_towards(Configuration wanted) const {
    if (members.is_joint()) return {members.voters, {}, members.learners};
    if (wanted.voters != members.voters) wanted.old_voters = members.voters;
    return wanted;
  }

  void append_configuration(const Configuration& next) {
    for (const auto& [id, peer] : peers) {
      if (next.has(id)) continue;
      just_removed.insert(id);
      if (peer.session) old_sessions[id].insert(*peer.session);
    }
    std::erase_if(peers, [&](const auto& each) { return !next.has(each.first); });
    for (const NodeId id : others_of(next, self)) {
      const bool is_new = !peers.contains(id);
      peers[id].is_owed_entry = is_new || peers[id].match == last;
    }
    members = next;
    changed_at = ++last;
  }

  void elect() {
    step_about("raft.outsiders", "it is elected, and appends a no-op");
    win_next_election(node);
    leads = true;
    no_op = ++last;
    peers.clear();
    old_sessions.clear();
    for (const NodeId id : others_of(members, self)) peers[id] = {};
    compare();
  }

  // Another leader may change the members, and re-adds this node if removed. Then this node leads.
  void lead_again(Dice& dice) {
    const bool is_removed = !members.is_voter(self) && changed_at <= commit;
    const Configuration wanted =
        is_removed ? voters({self.value()}) : draw_configuration(dice, nodes);
    const Index kept = last;
    std::vector<Entry> entries;
    if (is_removed || (changed_at <= commit && wanted != members && dice.one_in(2))) {
      members = next_towards(wanted);
      changed_at = ++last;
      entries.push_back(configured(last.value(), node.term().value() + 1, members));
    }
    if (members.is_voter(self) && dice.one_in(2)) commit = last;
    step("another leader ends the log at " + to_string(last) + " with '" + text_of(members) +
         "', and commits up to " + to_string(commit));
    hear_new_leader(node, kept, entries, commit);
    if (dice.one_in(3)) {
      step("the node restarts");
      restart_from_disk(node);
    }
    elect();
  }

  void depose(Dice& dice) {
    if (!dice.one_in(3)) return;
    change_reach.count("depose", *this);
    lead_again(dice);
  }

  void change(Dice& dice) {
    const Configuration wanted = draw_configuration(dice, nodes);
    if (wanted == members) return;
    if (dice.one_in(2)) compact(dice);
    change_reach.count("a valid change", *this);
    step_about("raft.one-change-at-a-time", "ask for '" + text_of(wanted) + "'");
    const Proposed result = ask(node, wanted);
    // If a change to `wanted` is already in progress, the leader may refuse this one as a no-op.
    if (members.is_joint() && wanted == next_towards({}) && !result.is_taken()) return;
    REQUIRE(result.refusal == (is_busy() ? Refusal::busy : Refusal::none));
    if (is_busy()) return;
    append_configuration(next_towards(wanted));
    check(result.first == last && result.last == last && result.term == node.term(),
          "the result is {index, index, current_term} of the entry " + to_string(last));
  }

  // The contract does not say whether a busy leader refuses an invalid change as busy or invalid.
  void change_invalidly(Dice& dice) {
    const Configuration wanted = draw_invalid_change(dice, nodes, members);
    change_reach.count("an invalid change", *this);
    step_about("raft.change-is-checked", "ask for '" + text_of(wanted) + "'");
    const Refusal refusal = ask(node, wanted).refusal;
    if (!is_busy() || refusal != Refusal::busy) REQUIRE(refusal == Refusal::invalid);
  }

  void propose(Dice&) {
    change_reach.count("a command", *this);
    step("it takes a command, as entry " + to_string(++last));
    node.propose("x");
  }

  void acknowledge_up_to(NodeId id, Index index) {
    change_reach.count("an acknowledgement", *this);
    step("node " + to_string(id) + " acknowledges the entries up to " + to_string(index));
    peers.at(id).match = index;
    node.receive(accept(id.value(), node.term().value(), index.value()));
    compare();
  }

  void acknowledge(Dice& dice) {
    if (peers.empty()) return;
    const auto [id, peer] = draw_one(dice, peers);
    acknowledge_up_to(id, last - dice.size(last - peer.match));
    if (!leads) lead_again(dice);
  }

  void acknowledge_all(Dice& dice) {
    const Index index = last;
    for (const NodeId id : others_of(members, self))
      if (leads && peers.contains(id)) acknowledge_up_to(id, index);
    if (!leads) lead_again(dice);
  }

  // Several changes in a row, so that nodes often leave and rejoin under the same leader.
  void change_often(Dice& dice) {
    if (!dice.one_in(4)) return;
    for (std::size_t left = dice.below(8); left > 0; --left) {
      change(dice);
      compare();
      acknowledge_all(dice);
      acknowledge_all(dice);
    }
  }

  // The contract: "The leader ignores an answer with another session."
  void answer_late(Dice& dice) {
    if (old_sessions.empty()) return;
    const auto [id, sessions] = draw_one(dice, old_sessions);
    Message late = accept(id.value(), node.term().value(), last.value());
    late.round = 1;  // with round 0, Solo would overwrite the session with the current one
    late.session = draw_one(dice, sessions);
    change_reach.count("an answer of an earlier session", *this);
    step_about("raft.sessions-of-members",
               describe(late) + numbered(" arrives, of its earlier session ", late.session));
    const auto before = node.status().peers;
    node.receive(late);
    check(node.status().peers == before, "an answer of an earlier membership changes no peer");
  }

  void beat(Dice&) {
    change_reach.count("a heartbeat", *this);
    step("a heartbeat is due");
    node.tick();
  }

  void compact(Dice&) {
    change_reach.count("compact", *this);
    step("it compacts up to entry " + to_string(commit));
    apply_committed(node);
    node->compact(commit, Bytes("state"));
  }

  // "As soon as the joint entry is committed, the current leader appends the wanted configuration".
  // That may shrink the majority and so commit more entries, which is why this function recurses.
  void advance_commit() {
    Index held = last;
    const auto has_it = [&](NodeId id) { return id == self || peers.at(id).match >= held; };
    while (held > commit && !members.agrees(has_it)) held = held - 1;
    if (held == commit || held < no_op) return;
    commit = held;
    if (commit < changed_at) return;
    leads = members.is_voter(self);
    if (!members.is_joint()) return;
    append_configuration(next_towards({}));
    advance_commit();
  }

  void check_message(const Message& sent) {
    const bool has_entry = std::ranges::count(sent.entries, changed_at, &Entry::index) > 0;
    if (!peers.contains(sent.to))
      return check(just_removed.contains(sent.to) && !has_entry, "raft.peers-follow",
                   "a removed peer gets no more messages, such as " + describe(sent));
    Member& peer = peers.at(sent.to);
    if (!peer.session && peer.is_owed_entry)
      check(sent.log_index + 1 == changed_at, "raft.peers-follow",
            "a new peer's first message begins with the new entry, unlike " + describe(sent));
    if (has_entry) peer.is_owed_entry = false;
    if (!peer.session) peer.session = sent.session;
    const auto old = old_sessions.find(sent.to);
    check(peer.session == sent.session, "raft.sessions-of-members",
          "a peer keeps its session while it is a member");
    check(old == old_sessions.end() || !old->second.contains(sent.session),
          "raft.sessions-of-members", "a node that comes back has a session that it never had");
  }

  void compare_peers(const std::vector<Message>& sent) {
    for (const Message& each : sent) check_message(each);
    just_removed.clear();
    for (const auto& [id, peer] : peers) {
      check(!peer.is_owed_entry, "raft.peers-follow",
            "the new configuration entry is sent at once to node " + to_string(id));
      const auto is_told = [&, to = id](const Message& each) {
        return each.to == to && (each.commit == commit || each.snapshot != nullptr);
      };
      check(leads || std::ranges::any_of(sent, is_told), "raft.leader-leaves",
            "a leader that leaves sends the new commit_index to node " + to_string(id));
    }
    if (!leads) return;
    const RuleScope of_peers("raft.peers-follow");
    std::vector<NodeId> peer_ids;
    for (const auto& each : node.status().peers) peer_ids.push_back(each.id);
    REQUIRE(peer_ids == others_of(members, self));
    for (const auto& each : node.status().peers)
      REQUIRE(each.match_index == peers.at(each.id).match);
  }

  void compare() {
    node.pump();
    if (leads) advance_commit();
    const RuleScope of_change("raft.joint-consensus");
    REQUIRE(node.status().configuration == members);
    REQUIRE(node.glance().last == LastEntry{last, node.term()});
    REQUIRE(node.glance().commit == commit);
    const RuleScope of_role("raft.leader-leaves");
    REQUIRE(node.role() == (leads ? Role::leader : Role::follower));
    REQUIRE(node.glance().leader == (leads ? self : patina::raft::no_node));
    compare_peers(node.sent());
  }
};

}  // namespace

TEST_CASE("3f.46 A leader takes each change to its end, whoever joins, leaves or answers late",
          "[3f.46]") {
  using M = ChangeModel;
  check_sequences<M>({&M::change, &M::change, &M::change_invalidly, &M::propose, &M::acknowledge,
                      &M::acknowledge_all, &M::acknowledge_all, &M::change_often, &M::answer_late,
                      &M::beat, &M::compact, &M::depose},
                     9000, Shrink::numbers);
}
