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
#include <patina/cluster/questions.hpp>
#include <patina/cluster/reading.hpp>
#include <patina/oneshot.hpp>
#include <patina/task.hpp>
#include <server/raftstore/groups.hpp>
#include <server/raftstore/read_rules.hpp>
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
  GroupDoor(Groups& groups, GroupId group, Signal& work);
  GroupDoor(const GroupDoor&) = delete;
  GroupDoor& operator=(const GroupDoor&) = delete;

  GroupId group() const { return group_; }
  raft::Glance glance() const;
  bool leads() const;
  Trouble why_not() const;
  Result<Place, Trouble> propose(const raft::Bytes& command);
  Task<Fate> applied(Place place);
  Task<bool> confirmed();
  // The same, whatever the clocks say.
  Task<bool> confirmed_by_others() { return ask_others(); }

  void use_leases(Driver& clock, Time::duration length);
  void hand_over(NodeId to);
  Task<void> reached(raft::Index index);
  void on_entry(const raft::Entry& entry, Fate fate);
  void on_applied(raft::Index index);
  void on_reads(const std::vector<raft::ReadState>& reads);

  // Tasks that still work with the region must not meet the same group when it has come back.
  void close();

  // After each turn: whoever waits for entries of a term in which this node leads no more is told,
  // and whoever has given up is forgotten.
  void look();

 private:
  struct Waiting {
    raft::Term term;
    OneshotSender<Fate> sender;
  };

  raft::Node* node() const;
  raft::Term term() const override;
  Time now() const override;
  Time::duration lease_length() const override { return lease_length_; }
  Task<bool> ask_others() override;

  Groups& groups_;
  GroupId group_;
  Signal& work_;
  raft::Term applied_term_;
  std::multimap<raft::Index, Waiting> waiting_;
  std::map<std::uint64_t, std::vector<OneshotSender<bool>>> reads_;  // by context
  std::multimap<raft::Index, OneshotSender<bool>> reaching_;
  raft::Index applied_;
  Driver* clock_ = nullptr;  // null: no leases
  Time::duration lease_length_{};
  ReadLease lease_;
  bool is_closed_ = false;
};

}  // namespace patina::cluster
