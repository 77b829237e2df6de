// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A Raft cluster as a model for check_sequences. It has 1 to 9 nodes, with large ids, terms and
// indexes, long logs and slow disks.
#pragma once

#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/solo.hpp>
#include <testkit/sequences.hpp>

namespace testkit::raft {

template <char task>
struct ClusterModel {
  struct Member {
    Solo node;
    std::optional<Ready> writing = {};
    std::uint64_t readies = 0;
  };
  std::map<NodeId, Member> members;
  Config config{.id = {}, .configuration = {}, .features = patina::raft::features_up_to(task)};
  std::map<Index, Entry> chosen;
  std::vector<Message> network, delayed;
  NodeId away, slow;
  std::size_t proposed = 0;

  explicit ClusterModel(Dice& dice) {
    const std::uint64_t stride = std::uint64_t{1} << 8 * dice.below(6);
    const std::uint64_t base = std::max<std::uint64_t>(stride, 3) - 2;
    auto& ids = config.configuration.voters;
    for (std::size_t i = 0, more = dice.size(8); i <= more; ++i) ids.emplace_back(1 + i * stride);
    step(numbered("start ", ids.size()) + numbered(" nodes at term and index ", base));
    for (const NodeId id : ids)
      start(id, {{Term{base}, {}, {}}, snapshot({base, base}, config.configuration, ""), {}});
    settle(dice);
  }
  void start(NodeId id, const Restored& restored) {
    config.id = id;
    members.insert_or_assign(id, Member{Solo(config, restored)});
  }
  NodeId pick(Dice& dice) const { return config.configuration.voters[dice.below(members.size())]; }
  static Bytes state_at(Index at) { return Bytes(std::string(at.value() % 71 * 1000, 's')); }

  void check_ready(Member& member, const Glance& now) {
    const Ready& ready = *member.writing;
    const patina::raft::HardState old = member.node.disk.hard_state,
                                  state{now.term, now.vote, now.commit};
    REQUIRE(ready.number == ++member.readies);
    check(ready.hard_state == (state == old ? std::nullopt : std::optional(state)),
          "a Ready has the hard state iff it has changed");
    REQUIRE(ready.must_sync == (now.term != old.term || now.vote != old.vote || ready.is_install ||
                                !ready.append.is_empty()));
    if (!ready.append.is_empty()) REQUIRE(ready.append.last == now.last.index);
    for (const Message& it : ready.now)
      check(!it.is_granted, "raft.persist-before-send", "promises wait for the disk");
    const auto has_synced = [&](NodeId id) {
      const Restored& it = members.at(id).node.synced;
      return it.snapshot->index + it.entries.size() >= now.commit;
    };
    check(config.configuration.agrees(has_synced), "raft.committed-on-a-quorum",
          "a majority has synced what is committed");
    if (const auto& it = ready.snapshot)
      check(it->term == chosen[it->index].term && it->data == state_at(it->index) &&
                it->configuration == config.configuration,
            "a snapshot has the term, the state and the configuration of its last entry");
  }
  void serve(Member& member) {
    Solo& node = member.node;
    if (node.config().id != slow)
      if (auto written = std::exchange(member.writing, std::nullopt)) node.finish(*written);
    if constexpr (task == 'b') node.pump();
    if (node->has_ready()) {
      member.writing = node.ready();
      check_ready(member, node.glance());
      node.apply(*member.writing);
      REQUIRE(node.glance().applied == node.glance().commit);
    }
    for (const Entry& it : std::exchange(node.applied, {}))
      check(chosen.try_emplace(it.index, it).first->second == it, "raft.state-machine-safety",
            "all apply the same entries");
    for (Message& it : node.sent())
      (it.to == away || it.from == away ? delayed : network).push_back(std::move(it));
  }
  void compare() {
    for (auto& [id, member] : members) serve(member);
    for (const Message& it : std::exchange(network, {})) members.at(it.to).node->step(it);
  }
  void time_out(Dice& dice) {
    Solo& node = members.at(pick(dice)).node;
    step("the timer of node " + to_string(node.config().id) + " fires");
    for (int left = node.role() == Role::leader ? 1 : 19; left > 0; --left) node->tick();
  }
  void propose(Dice& dice) {
    const std::vector commands(1 + dice.size(proposed < 300 ? 1100 : 0), Bytes("x"));
    proposed += commands.size();
    step(numbered("each leader gets commands: ", commands.size()));
    for (auto& [id, member] : members) member.node->propose(commands);
  }
  void disturb(Dice& dice) {
    away = pick(dice);
    slow = task > 'b' && dice.one_in(2) ? pick(dice) : NodeId{};
    step("cut off node " + to_string(away) + ", and stall the disk of node " + to_string(slow));
    if (!delayed.empty()) network.push_back(delayed[dice.below(delayed.size())]);
  }
  void restart(Dice& dice) {
    const NodeId id = pick(dice);
    step("restart node " + to_string(id));
    start(id, members.at(id).node.synced);
  }
  void compact(Dice& dice) {
    for (auto& [id, member] : members) {
      const Glance before = member.node.glance();
      const std::size_t kept = dice.size(std::min<std::size_t>(200, before.applied.value()));
      const Index index = before.applied - kept;
      step("node " + to_string(id) + " compacts up to " + to_string(index));
      member.node->compact(index, state_at(index));
      REQUIRE(member.node.glance().base.index == std::max(index, before.base.index));
    }
  }
  void settle(Dice&) {
    step("end all faults, and let time pass");
    away = slow = {};
    const auto is_done = [&](const auto& each) {
      const Glance it = each.second.node.glance();
      return it.leader != NodeId{} && it.applied == members.at(it.leader).node.glance().last.index;
    };
    for (int turn = 0; turn < 2000; ++turn, compare()) {
      if (std::ranges::all_of(members, is_done)) return;
      for (auto& [id, member] : members)
        if (turn % 4 == 3) member.node->tick();
    }
    check(false, "raft.liveness", "within 500 ticks, all nodes apply all entries of a leader");
  }
};

}  // namespace testkit::raft
