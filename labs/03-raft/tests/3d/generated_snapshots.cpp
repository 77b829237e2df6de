// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3d: random sequences of entries, snapshots and restarts, for one node and for a cluster.
#include <testkit/catch.hpp>
#include <testkit/raft/cluster_model.hpp>
#include <testkit/raft/driven_node.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace testkit::raft;

static const Reach snapshot_reach(
    "3d snapshots",
    {"compact_log", "compact_log at an old index", "send_snapshot", "an old snapshot arrives",
     "a snapshot of its log arrives", "a snapshot of another log arrives"},
    // These combinations cannot occur. Only a leader that has a snapshot sends one. By the time a
    // node leads, the Readies from its time as a follower are on disk.
    {{"send_snapshot", "follower"},
     {"send_snapshot", "a log without a snapshot"},
     {"send_snapshot", "an install is not handed out"},
     {"send_snapshot", "just restarted"},
     // These operations need an entry after the log's snapshot. For compact_log, that entry must
     // also be applied.
     {"compact_log", "an install is not handed out"},
     {"compact_log", "a snapshot and no entries"},
     {"compact_log", "just restarted"},
     {"a snapshot of its log arrives", "a snapshot and no entries"}});

struct SnapshotModel {
  using Entries = std::vector<Entry>;  // by index, including compacted entries

  DrivenNode node;
  Entries leading = {Entry{}};
  Entries own = {Entry{}};
  std::uint64_t term = 1;
  std::uint64_t leader_commit = 0;
  // For each expected response, the lowest and highest log_index that it may have.
  std::deque<std::pair<Index, Index>> answers_due;
  std::optional<Ready> writing;
  bool is_install_due = false;
  bool has_restarted = false;  // true from a restart until the next input

  explicit SnapshotModel(Dice& dice)
      : node({.id = NodeId{1},
              .configuration = draw_members(dice, 4),
              .features = patina::raft::features_up_to('d')}) {
    step("node 1 of " + text_of(node.members()) + " follows node 9");
    node.is_written_at_once = false;
  }

  Kinds kinds() const {
    return all_kinds({node.log_kinds(),
                      node.member_kinds(),
                      {{"follower", node.role() == Role::follower},
                       {"leader", node.role() == Role::leader},
                       {"a Ready is out", writing.has_value()},
                       {"an install is not handed out", is_install_due},
                       {"just restarted", has_restarted}}});
  }

  Configuration members_at(const Entries& entries, std::size_t index) const {
    for (; index > 0; --index)
      if (entries[index].kind == patina::raft::EntryKind::configuration)
        return Configuration::decode(entries[index].data).value_or(Configuration{});
    return node.config().configuration;
  }

  patina::raft::SnapshotPtr snapshot_at(const Entries& entries, std::uint64_t index) const {
    return snapshot({index, entries[index].term.value()}, members_at(entries, index),
                    numbered("after ", index));
  }

  std::uint64_t base() const { return node.glance().base.index.value(); }
  std::size_t common() const { return std::ranges::mismatch(own, leading).in1 - own.begin() - 1; }

  void grow(Dice& dice) {
    if (leading.size() > 300) return;
    if (node.term() > Term{term} || node.role() == Role::leader || dice.one_in(4)) {
      leading.resize(leading.size() - dice.size(leading.size() - 1 - leader_commit));
      term = std::max(term, node.term().value()) + 1;
    }
    const std::size_t first = leading.size();
    for (std::size_t left = 1 + dice.size(4); left > 0; --left)
      leading.push_back(entry(leading.size(), term, "x"));
    if (dice.one_in(2)) {
      leading[first].kind = patina::raft::EntryKind::configuration;
      leading[first].data = draw_members(dice, 4).encode();
    }
    if (dice.one_in(2)) leader_commit += dice.size(leading.size() - 1 - leader_commit);
    step(numbered("the leader of term ", term) + numbered(" writes entries ", first) +
         numbered("..", leading.size() - 1) + numbered(", and has committed ", leader_commit) +
         "; its members are " + text_of(members_at(leading, first)));
  }

  void receive(const Message& it) {
    node.receive(it);
    has_restarted = false;
  }

  void send_entries(std::size_t last, std::uint64_t commit) {
    const std::size_t after = common();
    const Message it = append(9, term, {after, leading[after].term.value()},
                              {leading.data() + after + 1, leading.data() + last + 1}, commit);
    step(numbered("receive the entries up to ", last) + numbered(", with commit ", commit));
    receive(it);
    if (last > after) own.assign(leading.data(), leading.data() + last + 1);
    answers_due.emplace_back(Index{last}, Index{last});
    node.rules().use_configuration(members_at(own, own.size() - 1));
  }

  void hear_of_newer_term() {
    if (node.role() == Role::leader) term = std::max(term, node.term().value() + 1);
  }

  void replicate(Dice& dice) {
    hear_of_newer_term();
    const std::size_t last = leading.size() - 1 - dice.size(leading.size() - 1 - common());
    const bool tells_commit = !dice.one_in(2);
    send_entries(last, tells_commit ? leader_commit : 0);
    if (!tells_commit && dice.one_in(2)) install(dice);
  }

  // Covers the three cases of the contract, in its order: the snapshot is old, or it matches the
  // log, or it replaces the log.
  void install(Dice& dice) {
    if (leader_commit == 0) return;
    hear_of_newer_term();
    const std::uint64_t index = leader_commit - dice.size(leader_commit - 1);
    const Glance before = node.glance();
    const bool is_old = Index{index} <= before.commit;
    const bool is_in_log = index <= common();
    const Message it = raft::install(9, term, snapshot_at(leading, index));
    step_about(is_old      ? "raft.snapshot-not-back"
               : is_in_log ? "raft.install-keeps-tail"
                           : "raft.install",
               numbered("receive a snapshot of entry ", index));
    snapshot_reach.count(is_old      ? "an old snapshot arrives"
                         : is_in_log ? "a snapshot of its log arrives"
                                     : "a snapshot of another log arrives",
                         *this);
    receive(it);
    const Glance now = node.glance();
    REQUIRE(now.commit == std::max(before.commit, Index{index}));
    answers_due.emplace_back(Index{index}, now.commit);
    if (is_old) REQUIRE(now.base == before.base);
    if (!is_in_log) {
      own.assign(leading.data(), leading.data() + index + 1);
      is_install_due = true;
      REQUIRE(now.base == LastEntry{it.snapshot->index, it.snapshot->term});
      REQUIRE(node.members() == it.snapshot->configuration);
    }
    REQUIRE(now.last == LastEntry{own.back().index, own.back().term});
    node.rules().use_configuration(members_at(own, own.size() - 1));
  }

  void compact(Dice& dice) {
    const Glance before = node.glance();
    const std::uint64_t index = before.applied.value() - dice.size(before.applied.value());
    step(numbered("compact up to ", index));
    snapshot_reach.count(index > base() ? "compact_log" : "compact_log at an old index", *this);
    node->compact(Index{index}, Bytes(numbered("after ", index)));
    REQUIRE(node.glance().base.index == std::max(Index{index}, before.base.index));
    REQUIRE(node.glance().last == before.last);
  }

  void check_mail() {
    for (const Message& it : node.sent()) {
      if (it.type != MessageType::append_response) continue;
      const RuleScope scope("raft.install");
      REQUIRE(!answers_due.empty());
      const auto [low, high] = answers_due.front();
      answers_due.pop_front();
      check(it.is_granted && low <= it.log_index && it.log_index <= high, "raft.install",
            "it agrees up to a snapshot's index or its commit_index, and to all entries");
    }
  }

  void take_ready() {
    const Index applied = node.glance().applied;
    writing = node.ready();
    if (std::exchange(is_install_due, false))
      check(writing->is_install, "raft.install", "the Ready after an install says is_install");
    if (writing->snapshot != nullptr)
      check(*writing->snapshot == *snapshot_at(own, base()),
            "a snapshot has the term, the state and the configuration of its last entry");
    const Index first = (writing->is_install ? Index{base()} : applied) + 1;
    if (!writing->committed.is_empty()) REQUIRE(writing->committed.first == first);
    node.apply(*writing);
    REQUIRE(node.glance().applied == node.glance().commit);
    has_restarted = false;
  }

  void finish_ready() {
    if (auto written = std::exchange(writing, std::nullopt)) node.finish(*written);
  }

  void write(Dice&) {
    step("the host finishes its Ready, and takes the next");
    finish_ready();
    if (node->has_ready()) take_ready();
  }

  void write_all() {
    for (finish_ready(); node->has_ready(); finish_ready()) take_ready();
    check_mail();
    check(answers_due.empty(), "raft.install", "each snapshot gets an answer");
    check(base() == 0 || (node.disk.snapshot && *node.disk.snapshot == *snapshot_at(own, base())),
          "raft.restart-from-snapshot", "the newest snapshot goes to the disk");
  }

  void restart(Dice& dice) {
    if (!dice.one_in(3)) return;
    step("write everything, and restart");
    write_all();
    hear_of_newer_term();
    node.restart(node.disk);
    node.is_written_at_once = false;
    has_restarted = true;
  }

  void win_election() {
    send_entries(leading.size() - 1, leader_commit);
    step("write everything, and win an election");
    write_all();
    node.is_written_at_once = true;
    node.win_election();
    node.is_written_at_once = false;
    own.push_back(node->entry(node.glance().last.index));
    leading = own;
    leader_commit = node.glance().commit.value();
  }

  void commit_without(NodeId absent) {
    if (Term{term} > node.term()) return;  // a newer leader may lack this node's entries
    step("all except node " + to_string(absent) + " confirm the log, and it is compacted");
    for (const auto& peer : node.status().peers)
      if (peer.id != absent) receive(accept(peer.id.value(), node.term().value(), own.size() - 1));
    write_all();
    leader_commit = node.glance().commit.value();
    node->compact(Index{leader_commit}, Bytes(numbered("after ", leader_commit)));
  }

  // The contract of send_snapshot: "Sends the newest one. From then on the leader assumes that the
  // peer has it."
  void lead(Dice& dice) {
    if (node.role() != Role::leader) return win_election();
    const std::vector<NodeId> everyone = node.members().everyone();
    const NodeId peer = everyone[dice.below(everyone.size())];
    if (dice.one_in(2)) commit_without(peer);
    const auto is_behind = [&](const auto& it) {
      return it.id == peer && it.match_index < Index{base()};
    };
    if (std::ranges::none_of(node.status().peers, is_behind)) return;
    if (dice.one_in(3)) write(dice);
    step("node " + to_string(peer) + " needs the snapshot, and everything is written");
    snapshot_reach.count("send_snapshot", *this);
    node.sent(MessageType::install_snapshot);
    node.rules().send_snapshot(peer);
    for (finish_ready(); node->has_ready(); finish_ready()) take_ready();
    std::vector<Message> sent = of_type(node.sent_to(peer.value()), MessageType::install_snapshot);
    check(
        !sent.empty() && sent.back().snapshot && *sent.back().snapshot == *snapshot_at(own, base()),
        "raft.slow-follower", "the peer gets the newest snapshot");
  }

  void compare() {
    check_mail();
    node.applied.clear();
  }
};

TEST_CASE("3d.63 Nodes that compact at any time agree, also with large numbers", "[3d.63]") {
  using S = SnapshotModel;
  check_sequences<S>({&S::grow, &S::replicate, &S::install, &S::install, &S::compact, &S::write,
                      &S::lead, &S::restart},
                     20'000, Shrink::numbers);
  if (broken_rules() > 0) return;
  using M = ClusterModel<'d'>;
  check_sequences<M>({&M::propose, &M::disturb, &M::compact, &M::time_out, &M::restart, &M::settle},
                     1500, Shrink::numbers);
}
