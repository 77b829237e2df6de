// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3f: random membership changes, seen by one node that follows, restarts, and sometimes leads.
#include <testkit/catch.hpp>
#include <testkit/raft/changing.hpp>
#include <testkit/raft/drawn_cluster.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/slow_machine.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::Refusal;

namespace {

const Reach follower_reach("3f follower",
                           {"commands", "a configuration", "a commit", "replace entries",
                            "undo a whole change", "compact", "restart", "a snapshot", "time out"});

// Node 2 is always a voter. Each of the nodes 1, 3 and 4 is a voter, a learner, or not a member.
Configuration drawn_members(Dice& dice) {
  Configuration members;
  for (const std::uint64_t id : {1, 2, 3, 4}) {
    const std::size_t part = id == 2 ? 0 : dice.below(3);
    if (part == 0) members.voters.push_back(NodeId{id});
    if (part == 1) members.learners.push_back(NodeId{id});
  }
  return members;
}

// Returns the configuration of the next entry. After a joint configuration, that is its new voters
// alone. Otherwise it is the first step towards `wanted`, which is joint if the voters differ.
Configuration next_members(const Configuration& current, Configuration wanted) {
  if (current.is_joint()) return {current.voters, {}, current.learners};
  if (wanted.voters != current.voters) wanted.old_voters = current.voters;
  return wanted;
}

std::string quoted_members(const Configuration& members) {
  return " '" + std::string(members.encode().view()) + "'";
}

// The model of one node's log and members. Between any two operations, the node is a follower of
// node 2.
struct MemberModel {
  struct Position {
    std::uint64_t term = 0;
    Configuration members;
  };
  NodeId self;
  std::vector<Position> history;  // by index
  std::uint64_t term = 1;
  std::uint64_t commit = 0;   // the commit index that the node knows
  std::uint64_t settled = 0;  // no leader replaces the entries up to here
  Solo node;

  explicit MemberModel(Dice& dice)
      : self(dice.one_in(2) ? 3 + dice.below(2) : 1),
        history(1, Position{0, drawn_members(dice)}),
        node(Config{.id = self, .configuration = members(), .features = changing()}) {
    step("node " + to_string(self) + " starts with" + quoted_members(members()));
    draw_machine_speed(dice, node);
    hear({});  // The node learns the term with which the model begins.
  }

  std::uint64_t last() const { return history.size() - 1; }
  Configuration members() const { return history.back().members; }
  // The index of the last configuration entry, or `commit` if that entry is committed.
  std::uint64_t last_change() const {
    std::uint64_t index = last();
    while (index > commit && history[index - 1].members == members()) --index;
    return index;
  }
  bool is_being_removed() const {
    return !members().is_voter(self) && last_change() > commit &&
           history[last_change() - 1].members.is_voter(self);
  }

  Kinds kinds() const {
    return {{"the last configuration is not committed", last_change() > commit},
            {"a joint configuration", members().is_joint()},
            {"it is a voter", members().is_voter(self)},
            {"its removal is not committed", is_being_removed()},
            {"it is a learner", members().is_learner(self)},
            {"it is no member", !members().has(self)},
            {"the log is compacted", node.glance().base.index > Index{}}};
  }

  void hear(const std::vector<Entry>& entries) {
    node.receive(append(2, term, {last(), history.back().term}, entries, commit));
  }

  void add_commands(Dice& dice) {
    const std::size_t count = 1 + dice.below(4);
    follower_reach.count("commands", *this);
    step(numbered("commands arrive, up to entry ", last() + count));
    hear(raft::log(last() + 1, std::vector<std::uint64_t>(count, term)));
    history.insert(history.end(), count, Position{term, members()});
  }

  void add_configuration(Dice& dice) {
    // Sometimes change back to the configuration with which the log begins.
    Configuration first = history[node.glance().base.index.value()].members;
    first.old_voters.clear();
    const Configuration next =
        next_members(members(), dice.one_in(3) ? first : drawn_members(dice));
    if (next == members()) return;
    follower_reach.count("a configuration", *this);
    commit = last_change();
    step(numbered("entry ", last() + 1) + quoted_members(next) +
         numbered(" arrives, with commit ", commit));
    hear({configured(last() + 1, term, next)});
    history.push_back({term, next});
  }

  // One message brings two configurations, and one truncation removes both.
  void undo_change(Dice& dice) {
    const Configuration first = next_members(members(), drawn_members(dice));
    const Configuration second = next_members(first, drawn_members(dice));
    if (first == members() || second == first) return;
    follower_reach.count("undo a whole change", *this);
    commit = last_change();
    step(numbered("after entry ", last()) + quoted_members(first) + " and" +
         quoted_members(second) + numbered(" arrive, with commit ", commit));
    hear({configured(last() + 1, term, first), configured(last() + 2, term, second)});
    REQUIRE(node.status().configuration == second);
    step("a command of a new term replaces both");
    ++term;
    hear({entry(last() + 1, term, "x")});
    history.push_back({term, members()});
  }

  void commit_entries(Dice& dice) {
    follower_reach.count("a commit", *this);
    commit += dice.below(last() - commit + 1);
    step(numbered("a heartbeat arrives, with commit ", commit));
    hear({});
  }

  void replace_entries(Dice& dice) {
    if (settled == last()) return;
    follower_reach.count("replace entries", *this);
    history.resize(settled + 1 + dice.below(last() - settled));
    step(numbered("a command of a new term replaces all entries after ", last()));
    ++term;
    hear({entry(last() + 1, term, "x")});
    history.push_back({term, members()});
  }

  void compact(Dice&) {
    follower_reach.count("compact", *this);
    step(numbered("the node compacts up to entry ", commit));
    apply_committed(node);
    node->compact(Index{commit}, Bytes("state"));
  }

  void restart(Dice& dice) {
    follower_reach.count("restart", *this);
    if (dice.one_in(2)) commit = node.glance().base.index.value();
    step(numbered("the node restarts, and its disk says commit ", commit));
    node.disk.hard_state.commit = Index{commit};
    restart_from_disk(node);
    hear({});
  }

  void install_snapshot(Dice& dice) {
    follower_reach.count("a snapshot", *this);
    commit = settled + 1 + dice.below(4);
    const bool replaces_log = dice.one_in(2) || commit > last();
    if (replaces_log) {
      const Configuration next = next_members(members(), drawn_members(dice));
      history.resize(commit);
      history.push_back({++term, next});
    }
    const Position& end = history[commit];
    step(numbered("a snapshot of entry ", commit) + quoted_members(end.members) +
         (replaces_log ? " replaces the log" : " arrives, which matches the log"));
    node.receive(install(2, term, snapshot({commit, end.term}, end.members, "state")));
  }

  // What a node still believes about a lost configuration shows only if it stands or leads before
  // the next one arrives. Random operations seldom come in this order.
  void lose_configuration(Dice& dice) {
    for (std::size_t left = 1 + dice.below(2); left > 0; --left) {
      add_commands(dice);
      compare();
      add_configuration(dice);
      compare();
    }
    const std::array ways = {&MemberModel::install_snapshot, &MemberModel::replace_entries,
                             &MemberModel::undo_change};
    (this->*ways[dice.below(ways.size())])(dice);
    compare();
    time_out(dice);
  }

  void time_out(Dice& dice) {
    const bool stands = members().is_voter(self) || is_being_removed();
    // Skip the case in which commit_index does not cover the node's removal, but the log has a
    // later configuration entry. That entry implies that the removal is committed, but a solution
    // need not draw this conclusion.
    const auto is_voter = [&](const Position& each) { return each.members.is_voter(self); };
    if (!stands && std::any_of(&history[commit], &history.back(), is_voter)) return;
    if (stands && !members().is_voter(self) && last_change() <= settled) return;
    follower_reach.count("time out", *this);
    step_about("raft.outsiders", "the node's election time-out passes");
    node.tick(node.config().election_ticks_max);
    REQUIRE(node.role() == (stands ? Role::pre_candidate : Role::follower));
    if (stands && dice.one_in(2)) lead(dice);
    step(numbered("node 2 leads term ", ++term));
    hear({});
  }

  void lead(Dice& dice) {
    step("the node is elected");
    node.become_leader();
    history.push_back({++term, members()});
    const bool was_joint = members().is_joint();
    commit_as_leader(dice);
    if (was_joint) commit_as_leader(dice);
    const RuleScope of_role("raft.leader-leaves");
    REQUIRE(node.role() == (members().is_voter(self) ? Role::leader : Role::follower));
    const Configuration wanted = drawn_members(dice);
    if (node.role() != Role::leader || wanted == members()) return;
    step_about("raft.one-change-at-a-time", "ask for" + quoted_members(wanted));
    REQUIRE(ask(node, wanted).refusal == Refusal::none);
    history.push_back({term, next_members(members(), wanted)});
    step_about("raft.peers-follow", "the leader's peers are the other members");
    std::vector<NodeId> peers;
    for (const auto& peer : node.status().peers) peers.push_back(peer.id);
    REQUIRE(peers == others_of(members(), self));
  }

  void commit_as_leader(Dice& dice) {
    commit = last();
    if (dice.one_in(2)) {
      step(numbered("it takes a command, as entry ", last() + 1));
      node.propose("x");
      history.push_back({term, members()});
    }
    step_about("raft.joint-consensus", numbered("all acknowledge the entries up to ", commit));
    for (const std::uint64_t peer : {1, 2, 3, 4}) node.receive(accept(peer, term, commit));
    if (members().is_joint()) history.push_back({term, next_members(members(), {})});
    compare();
  }

  void compare() {
    settled = std::max(settled, commit);
    node.pump();
    node.sent();
    REQUIRE(node.status().configuration == members());
    REQUIRE(end_of(node) == last());
  }
};

}  // namespace

TEST_CASE("3f.44 However configurations come and go, a node follows, stands and leads by its log",
          "[3f.44]") {
  Solo node(1, 3, changing());
  node.is_written_at_once = false;
  const Configuration first = with_learners(voters({1, 2, 3}), {4});
  const Configuration second = with_learners(voters({1, 2, 3}), {4, 5});
  step("two configurations arrive twice, and then a late message with only the first");
  const Message both = append(2, 1, {}, {configured(1, 1, first), configured(2, 1, second)}, 1);
  node.receive(both);
  node.receive(both);
  node.receive(append(2, 1, {}, {configured(1, 1, first)}));
  REQUIRE(node.status().configuration == second);
  step("a new leader replaces the second by a command");
  node.receive(append(3, 2, {1, 1}, log(2, {2}), 1));
  REQUIRE(node.status().configuration == first);
  using M = MemberModel;
  check_sequences<M>(
      {&M::add_commands, &M::add_configuration, &M::commit_entries, &M::replace_entries,
       &M::undo_change, &M::compact, &M::restart, &M::install_snapshot, &M::time_out},
      8000, Shrink::numbers);
  if (broken_rules() > 0) return;
  check_sequences<M>({&M::lose_configuration, &M::compact, &M::restart}, 600, Shrink::numbers);
}
