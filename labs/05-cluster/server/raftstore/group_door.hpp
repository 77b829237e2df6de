// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// GroupDoor: how a node's tasks work with a Raft group: they propose a command, and wait for the
// result.
//
// Interface:
//   door.leads()                     may this node serve? It must lead, and have applied an
//                                    entry of its own term, so that it knows all earlier commits
//   door.why_not()                   if it may not: the trouble to answer
//   door.propose(command)            the place of the entry, or a refusal
//   co_await door.applied(place)     done; or refused, because of the epoch; or lost: another entry
//                                    is at this place, or this node no longer leads, and the
//                                    command may still be applied later
//   co_await door.confirmed()        did this node still lead after this call? Costs a round of
//                                    messages to the other nodes (3e), but no disk write
//   door.use_leases(clock, length)   from now on confirmed() costs nothing while this node has a
//                                    lease (5j)
//   door.hand_over(to)               asks another node to lead
//   co_await door.reached(index)     this replica has applied the entry, whoever leads
//   on_entry(entry, fate), on_applied(index), on_reads(reads), look()
//                                    for the code that applies entries
//   door.close()                     the region has left this node: nothing leads here any more
//
// Invariants: each waiting task gets one result; when the door goes or is closed, it is `lost`.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/cluster/leader_lease.hpp>
#include <patina/cluster/questions.hpp>
#include <patina/cluster/reading.hpp>
#include <patina/oneshot.hpp>
#include <patina/task.hpp>
#include <server/raftstore/groups.hpp>
#include <server/raftstore/signal.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

namespace patina::cluster {

enum class Fate : std::uint8_t { done, refused, lost };

// Where an entry stands.
struct Place {
  raft::Index index;
  raft::Term term;
};

class GroupDoor final : private Leadership {
 public:
  GroupDoor(Groups& groups, GroupId group, Signal& work)
      : groups_(groups), group_(group), work_(work) {}
  GroupDoor(const GroupDoor&) = delete;
  GroupDoor& operator=(const GroupDoor&) = delete;

  GroupId group() const { return group_; }
  raft::Glance glance() const {
    const raft::Node* const here = node();
    return here == nullptr ? raft::Glance{} : here->glance();
  }

  bool leads() const {
    const raft::Glance seen = glance();
    return seen.role == raft::Role::leader && applied_term_ == seen.term;
  }
  Trouble why_not() const {
    const raft::Glance seen = glance();
    Trouble trouble;
    trouble.kind =
        seen.role == raft::Role::leader ? Trouble::Kind::not_ready : Trouble::Kind::not_leader;
    trouble.leader = seen.leader;
    return trouble;
  }

  Result<Place, Trouble> propose(const raft::Bytes& command) {
    if (node() == nullptr) return unexpected(why_not());
    const raft::Proposed proposed = node()->propose({&command, 1});
    work_.set();
    if (proposed.is_taken()) return Place{proposed.first, proposed.term};
    Trouble trouble = why_not();
    if (proposed.refusal == raft::Refusal::overloaded) trouble.kind = Trouble::Kind::overloaded;
    return unexpected(std::move(trouble));
  }

  Task<Fate> applied(Place place) {
    auto [sender, receiver] = oneshot<Fate>();
    waiting_.emplace(place.index, Waiting{place.term, std::move(sender)});
    const auto fate = co_await receiver;
    co_return fate.has_value() ? fate.value() : Fate::lost;
  }

  Task<bool> confirmed() { return clock_ == nullptr ? ask_others() : lease_.still_leads(*this); }
  // The same, whatever the clocks say.
  Task<bool> confirmed_by_others() { return ask_others(); }

  void use_leases(Driver& clock, Time::duration length) {
    clock_ = &clock;
    lease_length_ = length;
  }
  void hand_over(NodeId to) {
    if (clock_ != nullptr) lease_.give_up(term());
    if (node() != nullptr) static_cast<void>(node()->transfer(to));
  }

  Task<void> reached(raft::Index index) {
    if (index <= applied_) co_return;
    auto [sender, receiver] = oneshot<bool>();
    reaching_.emplace(index, std::move(sender));
    static_cast<void>(co_await receiver);
  }

  void on_entry(const raft::Entry& entry, Fate fate) {
    applied_term_ = entry.term;
    while (!waiting_.empty() && waiting_.begin()->first <= entry.index) {
      auto first = waiting_.extract(waiting_.begin());
      const bool is_this = first.key() == entry.index && first.mapped().term == entry.term;
      static_cast<void>(std::move(first.mapped().sender).send(is_this ? fate : Fate::lost));
    }
  }

  void on_applied(raft::Index index) {
    applied_ = index;
    while (!reaching_.empty() && reaching_.begin()->first <= index)
      static_cast<void>(std::move(reaching_.extract(reaching_.begin()).mapped()).send(true));
  }

  void on_reads(const std::vector<raft::ReadState>& reads) {
    for (const raft::ReadState& read : reads) {
      auto found = reads_.extract(read.context);
      if (found) static_cast<void>(std::move(found.mapped()).send(!read.is_refused));
    }
  }

  // Tasks that still work with the region must not meet the same group when it has come back.
  void close() {
    is_closed_ = true;
    waiting_.clear();
    reads_.clear();
    reaching_.clear();
  }

  // After each turn: whoever waits for entries of a term in which this node leads no more is told,
  // and whoever has given up is forgotten.
  void look() {
    std::erase_if(reaching_, [](const auto& each) { return each.second.is_closed(); });
    if (waiting_.empty()) return;
    const raft::Glance seen = glance();
    if (seen.role == raft::Role::leader && seen.term == waiting_.rbegin()->second.term) return;
    waiting_.clear();  // a sender that goes without a word is `lost`
  }

 private:
  struct Waiting {
    raft::Term term;
    OneshotSender<Fate> sender;
  };

  raft::Node* node() const { return is_closed_ ? nullptr : groups_.find(group_); }

  raft::Term term() const override { return glance().term; }
  Time now() const override { return clock_->now(); }
  Time::duration lease_length() const override { return lease_length_; }
  Task<bool> ask_others() override {
    if (node() == nullptr) co_return false;
    auto [sender, receiver] = oneshot<bool>();
    const std::uint64_t context = ++last_context_;
    reads_.emplace(context, std::move(sender));
    node()->read_index(context);
    work_.set();
    const auto is_leader = co_await receiver;
    co_return is_leader.has_value() && is_leader.value();
  }

  Groups& groups_;
  GroupId group_;
  Signal& work_;
  raft::Term applied_term_;
  std::multimap<raft::Index, Waiting> waiting_;
  std::map<std::uint64_t, OneshotSender<bool>> reads_;
  std::uint64_t last_context_ = 0;
  std::multimap<raft::Index, OneshotSender<bool>> reaching_;
  raft::Index applied_;
  Driver* clock_ = nullptr;  // null: no leases
  Time::duration lease_length_{};
  LeaderLease lease_;
  bool is_closed_ = false;
};

}  // namespace patina::cluster
