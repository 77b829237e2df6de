// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Replica: one region on one node. The leader's replica serves requests; all replicas apply the
// log.
//
// Interface:
//   co_await replica.ask(question)     answers a transaction's request, if this node leads
//   replica.propose(question)          the same without waiting; the answer is not for a client
//   co_await replica.split(question, right)     the halves
//   co_await replica.read_point(question)       how far another replica must be for a read (5j)
//   replica.refusal(question), read(request)    for reads here, whoever leads (follower_reads.hpp)
//   replica.apply(committed)           applies what the group has committed; returns new regions
//   replica.region(), applied()        the range, and how far the log is in the engine
//   replica.members()                  who had replicas after that entry, and not later
//   replica.note()                     all three as bytes (replica_note.hpp)
//
// The leader computes each command on top of what it has already proposed, without waiting. The
// rules of lab 04 turn a view into a batch and an answer. So a hundred clients can write one key
// and share a sync. The answer is sent when all entries that the command saw are applied. If the
// command proposed nothing, the other nodes must also confirm that this node still leads.
//
// This is safe because
//   - the leader computes nothing before it has applied an entry of its own term, because only then
//     it surely has all earlier commits (GroupDoor::leads);
//   - the results are proposed in the same term and the same order, and entries of one term are
//     committed in their order;
//   - if an entry is refused because of its epoch, there is a split before it in the log. Then all
//     later entries for the old epoch are refused too;
//   - newest_read is raised before the view is taken, and a new leader takes a fresh timestamp for
//     it before it serves (5d).
// Thread rule: the executor's thread.
#pragma once

#include <server/client/size_limits.hpp>
#include <server/raftstore/group_door.hpp>
#include <server/raftstore/proposed_rows.hpp>
#include <server/raftstore/recent_writes.hpp>
#include <server/raftstore/replica_note.hpp>

#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

// What all replicas of a node share.
struct NodeStore {
  storage::Engine& engine;
  mvcc::Timestamp newest_read;  // no commit is computed at or before it
  mvcc::Timestamp safepoint;    // versions from before it may be gone

  RpcLimits limits{};
  std::size_t proposed_bytes = 0;  // of entries that requests wait for
  std::size_t answer_bytes = 0;    // of reads that wait for a confirmation of leadership
  std::size_t answer_bytes_max = SIZE_MAX;
  std::function<bool()> is_backlogged{};  // too many rows wait for a flush: writes must back off
  std::function<void(const storage::EngineError&)> on_error{};  // the node has to stop
  RecentWrites recent{};

  // Returns true iff the view has failed, and reports it. Nothing read from it may be used then.
  bool has_failed(const storage::View& view) const;

  // The rows that a batch brings may say that they were collected elsewhere: the latest safepoint
  // counts, and is kept with them.
  void take_safepoint(storage::Batch& batch);
};

class Replica final : private LeadingReplica {
 public:
  Replica(ReplicaNote note, NodeStore& store, Groups& groups, Signal& work);

  const Region& region() const { return region_; }
  Applied applied() const { return applied_; }
  const raft::Configuration& members() const { return members_; }
  GroupDoor& door() { return door_; }
  const NodeStore& store() const { return store_; }
  // The term for which newest_read was taken from a fresh timestamp; until then nothing is served.
  void refreshed(raft::Term term) { refreshed_ = term; }
  bool serves() const;
  // While a snapshot replaces its rows, nobody may read them.
  void set_installing(bool is_installing) { is_installing_ = is_installing; }
  bool is_installing() const { return is_installing_; }
  // While a follower needs more of the log than fits into memory, writes must back off.
  void set_throttled(bool is_throttled) { is_throttled_ = is_throttled; }
  Task<Reply> ask(AskRegion question);
  std::optional<mvcc::Answer> propose(const AskRegion& question);
  Task<Reply> split(SplitRegion question, GroupId right);
  Task<Reply> read_point(AskReadPoint question);
  std::optional<Trouble> refusal(const AskRegion& question) const;
  Reply read(const mvcc::Request& request) const;

  // Entries up to applied() are in the engine: after a restart they come again, and change nothing.
  // Returns the regions that splits have made. Their first entry is in place of a snapshot.
  std::vector<ReplicaNote> apply(const std::vector<raft::Entry>& entries);

  // The region's rows were replaced by another replica's, as the note says.
  void replace(ReplicaNote note);

  std::string note() const;

 private:
  struct Computed {
    std::optional<Trouble> trouble;
    mvcc::Answer answer;
    std::optional<Place> depends_on;  // the last entry that it saw, or that it became
    std::size_t proposed_bytes = 0;  // 0: it has proposed nothing
  };

  static Trouble trouble(Trouble::Kind kind);
  static Trouble failed(std::string what);
  Trouble changed() const;
  bool is_overloaded(const mvcc::Request& request) const;
  std::optional<Trouble> why_not(Epoch epoch, const KeyRange& keys) const;

  // What read_point() asks of a leader.
  void note_reader(mvcc::Timestamp at) override;
  raft::Index committed() const override;
  raft::Index proposed() const override;
  Task<bool> still_leads() override { return door_.confirmed(); }
  Trouble why_not() const override { return door_.why_not(); }

  // One step, without waiting: view, rule, proposal.
  Computed compute(const AskRegion& question);

  Fate apply(const raft::Entry& entry, std::vector<ReplicaNote>& born);

  Region region_;
  Applied applied_;
  raft::Configuration members_;
  NodeStore& store_;
  GroupDoor door_;
  raft::Term refreshed_;
  ProposedRows proposed_;  // of proposed_term_, and not applied
  raft::Term proposed_term_;
  bool is_installing_ = false;
  bool is_throttled_ = false;
  bool is_stuck_ = false;  // at an entry that it cannot read; the node stops
};

}  // namespace patina::cluster
