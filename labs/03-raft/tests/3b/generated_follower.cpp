// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3b: random sequences of messages to a follower, whose log may be compacted.
#include <testkit/catch.hpp>
#include <testkit/raft/driven_node.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/slow_machine.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace testkit::raft;

// Records which kinds of message the follower gets in which states. Other tests list their
// operations here, but this test has only one, on_append_entries.
static const Reach follower_reach(
    "3b follower",
    {"a heartbeat", "known entries", "new entries", "a conflict", "a gap", "another previous term",
     "a message from before the base"},
    // These combinations cannot occur. A conflict or a wrong previous term needs an entry in the
    // log. The base is the snapshot's last index; without a snapshot it is 0, and no message can
    // come from before index 0.
    {{"a conflict", "a snapshot and no entries"},
     {"another previous term", "a snapshot and no entries"},
     {"a message from before the base", "a log without a snapshot"}});

struct FollowerModel {
  using Terms = std::vector<std::uint64_t>;

  DrivenNode node;
  // The terms of the leader's log, by index. `own` holds those of the follower's log.
  Terms leading = {0};
  Terms own = {0};
  std::uint64_t term = 1;
  std::uint64_t leader_commit = 0;
  std::uint64_t commit = 0;
  std::uint64_t base = 0;
  bool has_restarted = false;  // true from a restart until the follower accepts a message

  explicit FollowerModel(Dice& dice)
      : node({.id = NodeId{1},
              .configuration = draw_members(dice, 4),
              .features = patina::raft::features_up_to('b')}) {
    step("node 1 of " + text_of(node.members()) + " follows node 9");
    draw_machine_speed(dice, node);
  }

  Kinds kinds() const {
    return all_kinds({node.log_kinds(), node.member_kinds(), {{"just restarted", has_restarted}}});
  }

  // An entry's content depends only on its index and term, so entries with the same index and term
  // are equal in all logs.
  static std::vector<Entry> entries_of(const Terms& terms, std::size_t after, std::size_t last) {
    std::vector<Entry> entries = log(after + 1, Terms(&terms[after] + 1, &terms[last] + 1));
    for (Entry& each : entries) {
      if (each.index.value() % 7 != 3) continue;
      const bool is_no_op = each.term.value() % 2 == 0;
      each.kind =
          is_no_op ? patina::raft::EntryKind::no_op : patina::raft::EntryKind::configuration;
      each.data = is_no_op ? Bytes() : voters_up_to(3).encode();
    }
    return entries;
  }

  std::size_t last_in_common() const {
    return std::ranges::mismatch(own, leading).in1 - own.begin() - 1;
  }

  void grow(Dice& dice) {
    leading.insert(leading.end(), dice.size(leading.size() < 500 ? 300 : 1), term);
    if (dice.one_in(4)) leader_commit += dice.size(leading.size() - 1 - leader_commit);
    step(numbered("the leader's log grows up to ", leading.size() - 1));
  }

  void change_leader(Dice& dice) {
    leading.resize(leading.size() - dice.size(leading.size() - 1 - leader_commit));
    ++term;
    step(numbered("term ", term) + numbered(" begins after entry ", leading.size() - 1));
    if (dice.one_in(2)) grow(dice);
  }

  // The follower gets entries that the next leader replaces.
  void diverge(Dice& dice) {
    if (leading.size() > 500) return;
    const std::size_t kept = leading.size();
    leading.insert(leading.end(), 1 + dice.size(4), term);
    send(last_in_common(), leading.size() - 1, 0);
    ++term;
    std::fill(leading.begin() + static_cast<std::ptrdiff_t>(kept), leading.end(), term);
    step(numbered("the leader of term ", term) + numbered(" has other entries after ", kept - 1));
  }

  std::string_view operation_of(std::size_t after, std::size_t last, std::size_t common) const {
    if (after > common) return after < own.size() ? "another previous term" : "a gap";
    if (after < base) return "a message from before the base";
    if (last <= common) return last == after ? "a heartbeat" : "known entries";
    return common + 1 < own.size() ? "a conflict" : "new entries";
  }

  void receive(Dice& dice) {
    const std::size_t common = last_in_common();
    const std::size_t ahead = leading.size() - 1 - common;
    const auto after = dice.one_in(3) ? common + dice.size(ahead) : common - dice.size(common);
    const std::size_t most = leading.size() - 1 - after;
    const std::size_t last = after + (dice.one_in(3) ? most : dice.size(most));
    const std::uint64_t told = leader_commit - dice.size(leader_commit);
    send(after, last, told);
  }

  void send(std::size_t after, std::size_t last, std::uint64_t told) {
    const std::size_t common = last_in_common();
    step(numbered("receive ", last - after) + numbered(" entries after ", after) +
         numbered(", with commit ", told));
    follower_reach.count(operation_of(after, last, common), *this);
    if (after < base && last > after && last <= common)
      follower_reach.count("known entries", *this);
    const Message reply = node.answer(
        append(9, term, {after, leading[after]}, entries_of(leading, after, last), told));
    const RuleScope of_check("raft.log-consistency");
    REQUIRE(reply.is_granted == (after <= common));
    const RuleScope of_index("raft.message-bounds");
    // The contract: "If a message ends before the base, agree up to the base." The base is the last
    // index that the follower's snapshot covers.
    REQUIRE(reply.log_index == Index{reply.is_granted ? std::max(last, base) : after});
    if (!reply.is_granted) return check_hint(reply, after);
    if (last > common) own.assign(leading.data(), leading.data() + last + 1);
    commit = std::max(commit, std::min<std::uint64_t>(told, last));
    has_restarted = false;
  }

  // The contract: "If this log is too short, hint_index is its last index + 1, and hint_term is 0.
  // If the entry at log_index has another term, hint_term is that term, and hint_index is the first
  // index of that term in this log, but never a committed one. (You may leave hint_term 0 here
  // too.)"
  void check_hint(const Message& reply, std::size_t refused) const {
    const RuleScope scope("raft.fast-backup");
    if (refused >= own.size()) {
      REQUIRE(reply.hint_index == Index{own.size()});
      REQUIRE(reply.hint_term == Term{});
      return;
    }
    std::size_t first_of_term = refused;
    while (first_of_term - 1 > commit && own[first_of_term - 1] == own[refused]) --first_of_term;
    REQUIRE(reply.hint_index == Index{first_of_term});
    if (reply.hint_term != Term{}) REQUIRE(reply.hint_term == Term{own[refused]});
  }

  void compact(Dice& dice) {
    apply_committed(node);
    const std::uint64_t applied = node.glance().applied.value();
    if (applied <= base) return;
    base = applied - dice.size(applied - base - 1);
    step(numbered("the log is compacted up to ", base));
    node->compact(Index{base}, Bytes());
  }

  // A leader's snapshot (3d) replaces the whole log, and the node then restarts from it.
  void install(Dice& dice) {
    if (leader_commit < own.size() && leading[leader_commit] == own[leader_commit]) return;
    if (!dice.one_in(2)) return;
    base = leader_commit;
    commit = base;
    own.assign(leading.data(), leading.data() + base + 1);
    step(numbered("a snapshot replaces the log up to ", base));
    restart(dice);
  }

  void restart(Dice& dice) {
    if (dice.one_in(2)) commit = base;
    if (dice.one_in(2)) node.rules().use_configuration(draw_members(dice, 4));
    step(numbered("restart with commit ", commit) + " and " + text_of(node.members()));
    Restored stored{{Term{term}, {}, Index{commit}}, {}, entries_of(own, base, own.size() - 1)};
    if (base > 0) stored.snapshot = snapshot({base, own[base]}, node.members(), "");
    node.restart(stored);
    node.pump();
    has_restarted = true;
  }

  void compare() {
    REQUIRE(node.glance().last == At{own.size() - 1, own.back()}.entry());
    const RuleScope of_commit("raft.commit-told");
    check(node.glance().commit <= Index{commit}, "raft.message-bounds",
          "it commits no more than a message covers, and its leader has committed");
    REQUIRE(node.glance().commit == Index{commit});
    if (!node.applied.empty()) {
      const std::uint64_t first = node.applied.front().index.value();
      check(node.applied == entries_of(leading, first - 1, commit), "raft.applied-once",
            "it applies the leader's entries");
    }
    node.forget_output();
  }
};

TEST_CASE("3b.66 In any sequence of messages, a follower keeps all that agrees", "[3b.66]") {
  using M = FollowerModel;
  check_sequences<M>({&M::grow, &M::change_leader, &M::diverge, &M::receive, &M::receive,
                      &M::receive, &M::compact, &M::install, &M::restart},
                     10'000, Shrink::numbers);
}
