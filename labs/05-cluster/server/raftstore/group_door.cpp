// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/group_door.hpp>

namespace patina::cluster {

GroupDoor::GroupDoor(Groups& groups, GroupId group, Signal& work)
    : groups_(groups), group_(group), work_(work) {}

raft::Glance GroupDoor::glance() const {
  const raft::Node* const here = node();
  return here == nullptr ? raft::Glance{} : here->glance();
}

bool GroupDoor::leads() const {
  const raft::Glance seen = glance();
  return seen.role == raft::Role::leader && applied_term_ == seen.term;
}

Trouble GroupDoor::why_not() const {
  const raft::Glance seen = glance();
  Trouble trouble;
  trouble.kind =
      seen.role == raft::Role::leader ? Trouble::Kind::not_ready : Trouble::Kind::not_leader;
  trouble.leader = seen.leader;
  return trouble;
}

Result<Place, Trouble> GroupDoor::propose(const raft::Bytes& command) {
  if (node() == nullptr) return unexpected(why_not());
  const raft::Proposed proposed = node()->propose({&command, 1});
  work_.set();
  if (proposed.is_taken()) return Place{proposed.first, proposed.term};
  Trouble trouble = why_not();
  if (proposed.refusal == raft::Refusal::overloaded) trouble.kind = Trouble::Kind::overloaded;
  return unexpected(std::move(trouble));
}

Task<Fate> GroupDoor::applied(Place place) {
  auto [sender, receiver] = oneshot<Fate>();
  waiting_.emplace(place.index, Waiting{place.term, std::move(sender)});
  const auto fate = co_await receiver;
  co_return fate.has_value() ? fate.value() : Fate::lost;
}

Task<bool> GroupDoor::confirmed() {
  return clock_ == nullptr ? ask_others() : lease_.still_leads(*this);
}

void GroupDoor::use_leases(Driver& clock, Time::duration length) {
  clock_ = &clock;
  lease_length_ = length;
}

void GroupDoor::hand_over(NodeId to) {
  if (clock_ != nullptr) lease_.give_up(term());
  if (node() != nullptr) static_cast<void>(node()->transfer(to));
}

Task<void> GroupDoor::reached(raft::Index index) {
  if (index <= applied_) co_return;
  auto [sender, receiver] = oneshot<bool>();
  reaching_.emplace(index, std::move(sender));
  static_cast<void>(co_await receiver);
}

void GroupDoor::on_entry(const raft::Entry& entry, Fate fate) {
  applied_term_ = entry.term;
  while (!waiting_.empty() && waiting_.begin()->first <= entry.index) {
    auto first = waiting_.extract(waiting_.begin());
    const bool is_this = first.key() == entry.index && first.mapped().term == entry.term;
    static_cast<void>(std::move(first.mapped().sender).send(is_this ? fate : Fate::lost));
  }
}

void GroupDoor::on_applied(raft::Index index) {
  applied_ = index;
  while (!reaching_.empty() && reaching_.begin()->first <= index)
    static_cast<void>(std::move(reaching_.extract(reaching_.begin()).mapped()).send(true));
}

void GroupDoor::on_reads(const std::vector<raft::ReadState>& reads) {
  for (const raft::ReadState& read : reads) {
    auto found = reads_.extract(read.context);
    if (!found) continue;
    for (auto& sender : found.mapped()) static_cast<void>(std::move(sender).send(!read.is_refused));
  }
}

void GroupDoor::close() {
  is_closed_ = true;
  waiting_.clear();
  reads_.clear();
  reaching_.clear();
}

void GroupDoor::look() {
  std::erase_if(reaching_, [](const auto& each) { return each.second.is_closed(); });
  if (waiting_.empty()) return;
  const raft::Glance seen = glance();
  if (seen.role == raft::Role::leader && seen.term == waiting_.rbegin()->second.term) return;
  waiting_.clear();  // dropping a sender makes its waiter see Fate::lost
}

raft::Node* GroupDoor::node() const { return is_closed_ ? nullptr : groups_.find(group_); }

raft::Term GroupDoor::term() const { return glance().term; }

Time GroupDoor::now() const { return clock_->now(); }

Task<bool> GroupDoor::ask_others() {
  if (node() == nullptr) co_return false;
  auto [sender, receiver] = oneshot<bool>();
  reads_[groups_.read_index(group_)].push_back(std::move(sender));
  work_.set();
  const auto is_leader = co_await receiver;
  co_return is_leader.has_value() && is_leader.value();
}

}  // namespace patina::cluster
