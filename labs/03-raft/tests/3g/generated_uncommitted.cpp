// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3g: the limit on uncommitted data, through commits, snapshots and changes of leader.
#include <testkit/catch.hpp>
#include <testkit/raft/changing.hpp>
#include <testkit/raft/drawn_cluster.hpp>
#include <testkit/raft/flowing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/slow_machine.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::Refusal;

namespace {

const Reach room_reach("3g uncommitted", {"propose", "an acknowledgement", "compact", "depose"});

Config draw_limit(Dice& dice) {
  Config config = draw_voter(dice, 3, flowing());
  config.uncommitted_bytes_max = dice.size(100);
  step(numbered("uncommitted_bytes_max is ", config.uncommitted_bytes_max));
  return config;
}

// The model computes the uncommitted bytes from the node's own log and commit_index.
struct RoomModel {
  Solo node;
  Index inherited;  // the last entry that the leader inherited from earlier terms
  std::uint64_t uncommitted_bytes = 0;

  explicit RoomModel(Dice& dice) : node(draw_limit(dice)) {
    draw_machine_speed(dice, node);
    win_next_election(node);
  }

  std::uint64_t limit() const { return node.config().uncommitted_bytes_max; }

  Kinds kinds() const {
    const Glance now = node.glance();
    return {{"nothing is uncommitted", now.commit == now.last.index},
            {"below the limit", 0 < uncommitted_bytes && uncommitted_bytes < limit()},
            {"at the limit", 0 < uncommitted_bytes && uncommitted_bytes == limit()},
            {"above the limit", uncommitted_bytes > limit()},
            {"inherited entries are uncommitted", now.commit < inherited},
            {"the log is compacted", now.base.index > Index{}}};
  }

  // Proposes commands. Their total size is often chosen to reach the limit on uncommitted data
  // exactly, or to exceed it by one byte.
  void propose(Dice& dice) {
    const std::uint64_t room = limit() - std::min(limit(), uncommitted_bytes);
    const std::uint64_t bytes = dice.one_in(2) ? room + dice.below(2) : dice.size(limit() + 5);
    std::vector<Bytes> commands(1 + dice.below(3));
    std::uint64_t left = bytes;
    std::string sizes;
    for (Bytes& command : commands) {
      command = Bytes(std::string(&command == &commands.back() ? left : dice.below(left + 1), 'x'));
      left -= command.size();
      sizes += numbered(" ", command.size());
    }
    room_reach.count("propose", *this);
    step(numbered("uncommitted bytes: ", uncommitted_bytes) +
         "; propose commands with these numbers of bytes:" + sizes);
    const Glance before = node.glance();
    const Refusal refusal = node->propose(commands).refusal;
    // The contract: "If nothing is uncommitted, commands of any size are accepted, and commands
    // without data always are." If all uncommitted entries are empty, a solution may or may not
    // treat that as "nothing is uncommitted", so the test accepts both results.
    const bool has_room = bytes <= room || before.commit == before.last.index;
    if (has_room || uncommitted_bytes > 0)
      REQUIRE(refusal == (has_room ? Refusal::none : Refusal::overloaded));
  }

  void acknowledge(Dice& dice) {
    const Glance now = node.glance();
    const Index index = now.last.index - dice.size(now.last.index - now.commit);
    room_reach.count("an acknowledgement", *this);
    for (const NodeId id : others_of(node.config().configuration, node.config().id)) {
      if (dice.one_in(4)) continue;
      step("node " + to_string(id) + " acknowledges the entries up to " + to_string(index));
      node.receive(accept(id.value(), now.term.value(), index.value()));
    }
  }

  void compact(Dice&) {
    room_reach.count("compact", *this);
    apply_committed(node);
    step("the leader compacts up to entry " + to_string(node.glance().applied));
    node->compact(node.glance().applied, Bytes("state"));
  }

  void depose(Dice& dice) {
    if (!dice.one_in(2)) return;
    room_reach.count("depose", *this);
    const Glance now = node.glance();
    const Index kept = now.last.index - dice.size(now.last.index - now.commit);
    const std::uint64_t term = now.term.value() + 1;
    inherited = kept + 1;
    const Entry added = dice.one_in(4)
                            ? configured(inherited.value(), term, node.config().configuration)
                            : entry(inherited.value(), term, std::string(dice.size(40), 'x'));
    const Index commit = now.commit + dice.size(inherited - now.commit);
    step("another leader ends the log with entry " + to_string(inherited) +
         numbered(" of ", added.data.size()) + " bytes, and commits up to " + to_string(commit));
    hear_new_leader(node, kept, {added}, commit);
    if (dice.one_in(3)) {
      step("the node restarts");
      restart_from_disk(node);
    }
    step("the node is elected again");
    win_next_election(node);
  }

  void compare() {
    node.pump();
    node.sent();
    const Glance now = node.glance();
    uncommitted_bytes = 0;
    for (Index index = now.commit + 1; index <= now.last.index; ++index)
      uncommitted_bytes += node->entry(index).data.size();
  }
};

}  // namespace

TEST_CASE("3g.36 After any commits and elections, a leader takes exactly the commands that fit",
          "[3g.36]") {
  using M = RoomModel;
  check_sequences<M>({&M::propose, &M::propose, &M::acknowledge, &M::compact, &M::depose}, 8000,
                     Shrink::numbers);
}
