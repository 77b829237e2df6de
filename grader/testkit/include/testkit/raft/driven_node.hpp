// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// DrivenNode: a Solo (a test driver for one node) that runs a BareNode as node 1, for the generated
// tests.
//
// Interface, beyond that of Solo:
//   node.rules()              the BareNode
//   node.members()            the configuration in use
//   node.restart(restored)    restarts the node from `restored`. It keeps its configuration, as
//                             if that were stored in its log
//   node.win_election()       the node becomes leader in the next term, even if it is not a voter
//   node.forget_output()      empties the mailbox, `applied` and `reads`
//   node.role_kinds(), node.log_kinds(), node.member_kinds()   for testkit/reach.hpp
//   draw_stored(dice, members, scale)   an empty log, a snapshot, entries, or both
// Thread rule: one thread.
#pragma once

#include <testkit/raft/bare_node.hpp>
#include <testkit/raft/drawn_members.hpp>
#include <testkit/raft/solo.hpp>

#include <cstdint>
#include <memory>
#include <optional>

namespace testkit::raft {

class DrivenNode : public Solo {
 public:
  explicit DrivenNode(const Config& config, const Restored& restored = {})
      : DrivenNode(config, restored, make_bare_node(config, restored).release()) {}

  BareNode& rules() { return *rules_; }
  Configuration members() const { return status().configuration; }

  void restart(const Restored& restored) {
    const Configuration in_use = members();
    const bool is_slow = is_machine_slow;
    *this = DrivenNode(config(), restored);
    is_machine_slow = is_slow;
    rules_->use_configuration(in_use);
    at_restart_ = glance();
  }

  // The messages that the node sends as the new leader stay in the mailbox.
  void win_election() {
    rules_->start_election();
    pump();
    for (const Message& asked : sent(MessageType::request_vote))
      if (role() == Role::candidate) receive(vote(asked.to.value(), asked.term.value()));
    check(role() == Role::leader, "with the votes of all others a candidate becomes leader");
  }

  void forget_output() {
    sent();
    applied.clear();
    reads.clear();
  }

  Kinds role_kinds() const {
    const Glance now = glance();
    return {{"follower without a leader", now.role == Role::follower && now.leader == NodeId{}},
            {"follower of a leader", now.role == Role::follower && now.leader != NodeId{}},
            {"pre-candidate", now.role == Role::pre_candidate},
            {"candidate", now.role == Role::candidate},
            {"leader", now.role == Role::leader},
            {"just restarted", at_restart_ == now}};
  }

  Kinds log_kinds() const {
    const Glance now = glance();
    const bool is_compacted = now.base.index > Index{};
    return {{"a log without a snapshot", !is_compacted},
            {"a snapshot and no entries", is_compacted && now.last == now.base},
            {"a snapshot and entries", is_compacted && now.last != now.base}};
  }

  Kinds member_kinds() const { return kinds_of_members(members()); }

 private:
  DrivenNode(const Config& config, const Restored& restored, BareNode* owned)
      : Solo(config, restored, std::unique_ptr<Node>(owned)), rules_(owned) {}

  BareNode* rules_;
  std::optional<Glance> at_restart_;
};

// Draws the stored state of a node. `scale` is used as the current term, and as the index and the
// term of the snapshot. With no snapshot and no entries, the term is 0.
inline Restored draw_stored(Dice& dice, const Configuration& members, std::uint64_t scale) {
  Restored stored;
  if (!dice.one_in(3)) stored.snapshot = snapshot({scale, scale}, members, "");
  const std::uint64_t first = stored.snapshot == nullptr ? 1 : scale + 1;
  if (dice.one_in(2)) stored.entries = log(first, {scale, scale});
  if (stored.snapshot != nullptr || !stored.entries.empty()) stored.hard_state.term = Term{scale};
  return stored;
}

}  // namespace testkit::raft
