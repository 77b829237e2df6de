// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Replica: one region on one node. The leader's replica serves requests; all replicas apply the
// log.
//
// Interface:
//   co_await replica.ask(question)     answers a transaction's request, if this node leads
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

#include <patina/cluster/regions.hpp>
#include <patina/cluster/replica_reads.hpp>
#include <patina/mvcc/commands.hpp>
#include <server/raftstore/group_door.hpp>
#include <server/raftstore/key_span.hpp>
#include <server/raftstore/proposed_rows.hpp>
#include <server/raftstore/replica_note.hpp>

#include <algorithm>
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

  // The rows that a batch brings may say that they were collected elsewhere: the latest safepoint
  // counts, and is kept with them.
  void take_safepoint(storage::Batch& batch) {
    const std::optional<mvcc::Timestamp> brought = mvcc::safepoint_in(batch);
    if (!brought) return;
    safepoint = std::max(safepoint, *brought);
    mvcc::keep_safepoint(batch, safepoint);
  }
};

class Replica final : private LeadingReplica {
 public:
  Replica(ReplicaNote note, NodeStore& store, Groups& groups, Signal& work)
      : region_(std::move(note.region)),
        applied_(note.applied),
        members_(std::move(note.members)),
        store_(store),
        door_(groups, region_.group, work) {
    door_.on_applied(applied_.index);
  }

  const Region& region() const { return region_; }
  Applied applied() const { return applied_; }
  const raft::Configuration& members() const { return members_; }
  GroupDoor& door() { return door_; }
  // The term for which newest_read was taken from a fresh timestamp; until then nothing is served.
  void refreshed(raft::Term term) { refreshed_ = term; }
  bool serves() const { return door_.leads() && refreshed_ == door_.glance().term; }

  Task<Reply> ask(AskRegion question) {
    if (auto trouble = why_not(question.epoch, span_of(question.request)))
      co_return std::move(*trouble);
    store_.safepoint = std::max(store_.safepoint, mvcc::safepoint_of(question.request));
    if (const auto why = mvcc::refusal(question.request, store_.safepoint)) co_return failed(*why);
    const mvcc::Timestamp at = mvcc::timestamp_of(question.request);
    store_.newest_read = std::max(store_.newest_read, at);
    Computed computed = compute(question);
    if (computed.trouble) co_return std::move(*computed.trouble);
    if (computed.depends_on) {
      const Fate fate = co_await door_.applied(*computed.depends_on);
      if (fate == Fate::refused) co_return changed();
      if (fate == Fate::lost) co_return trouble(Trouble::Kind::lost);
    }
    if (!computed.has_proposed) {
      const bool is_leader = co_await door_.confirmed();
      if (!is_leader) co_return door_.why_not();
    }
    co_return std::move(computed.answer);
  }

  Task<Reply> split(SplitRegion question, GroupId right) {
    if (auto trouble = why_not(question.epoch, only(question.at))) co_return std::move(*trouble);
    if (!divide(region_, question.at, right)) co_return std::vector<Region>{region_};
    const Command command{region_.epoch, Divide{question.at, right}};
    const Result<Place, Trouble> place = door_.propose(encode(command));
    if (!place.has_value()) co_return place.error();
    const Fate fate = co_await door_.applied(place.value());
    if (fate != Fate::done) co_return fate == Fate::lost ? trouble(Trouble::Kind::lost) : changed();
    co_return std::vector<Region>{region_};
  }

  Task<Reply> read_point(AskReadPoint question) {
    if (auto trouble = why_not(question.epoch, region_.keys)) co_return std::move(*trouble);
    co_return co_await cluster::read_point(*this, question.at);
  }

  std::optional<Trouble> refusal(const AskRegion& question) const {
    auto trouble = cluster::refusal(region_, question.epoch, span_of(question.request));
    if (trouble) return trouble;
    if (auto why = mvcc::refusal(question.request, store_.safepoint)) return failed(*why);
    return std::nullopt;
  }
  Reply read(const mvcc::Request& request) const {
    const std::unique_ptr<storage::View> view = store_.engine.view();
    mvcc::Done done = mvcc::execute(*view, request, store_.newest_read);
    PATINA_ASSERT(done.batch.is_empty(), "a read writes nothing");
    if (const auto failure = view->failure()) return failed(failure->what);
    return std::move(done.answer);
  }

  // Entries up to applied() are in the engine: after a restart they come again, and change nothing.
  // Returns the regions that splits have made. Their first entry is in place of a snapshot.
  std::vector<ReplicaNote> apply(const std::vector<raft::Entry>& entries) {
    std::vector<ReplicaNote> born;
    for (const raft::Entry& entry : entries) {
      Fate fate = Fate::done;
      if (entry.index > applied_.index) {
        fate = apply(entry, born);
        applied_ = {entry.index, entry.term};
      }
      proposed_.drop(entry.index);
      door_.on_entry(entry, fate);
    }
    door_.on_applied(applied_.index);
    return born;
  }

  // The region's rows were replaced by another replica's, as the note says.
  void replace(ReplicaNote note) {
    region_ = std::move(note.region);
    applied_ = note.applied;
    members_ = std::move(note.members);
    proposed_.clear();
    door_.on_applied(applied_.index);
  }

  std::string note() const { return note_of({region_, applied_, members_}); }

 private:
  struct Computed {
    std::optional<Trouble> trouble;
    mvcc::Answer answer;
    std::optional<Place> depends_on;  // the last entry that it saw, or that it became
    bool has_proposed = false;
  };

  static Trouble trouble(Trouble::Kind kind) {
    Trouble trouble;
    trouble.kind = kind;
    return trouble;
  }
  static Trouble failed(std::string what) {
    Trouble failed = trouble(Trouble::Kind::failed);
    failed.what = std::move(what);
    return failed;
  }
  Trouble changed() const {
    Trouble trouble;
    trouble.kind = Trouble::Kind::epoch_changed;
    trouble.regions = {region_};
    return trouble;
  }

  std::optional<Trouble> why_not(Epoch epoch, const KeyRange& keys) const {
    if (!door_.leads()) return door_.why_not();
    if (!serves()) return trouble(Trouble::Kind::not_ready);
    return cluster::refusal(region_, epoch, keys);
  }

  // What read_point() asks of a leader.
  void note_reader(mvcc::Timestamp at) override {
    store_.newest_read = std::max(store_.newest_read, at);
  }
  raft::Index committed() const override { return door_.glance().commit; }
  raft::Index proposed() const override { return door_.glance().last.index; }
  Task<bool> still_leads() override { return door_.confirmed(); }
  Trouble why_not() const override { return door_.why_not(); }

  // One step, without waiting: view, rule, proposal.
  Computed compute(const AskRegion& question) {
    Computed computed;
    const raft::Term term = door_.glance().term;
    if (proposed_term_ != term) {  // what an earlier term proposed is committed by now, or gone
      proposed_.clear();
      proposed_term_ = term;
    }
    const ProposedView view(store_.engine.view(), proposed_);
    mvcc::Done done = mvcc::execute(view, question.request, store_.newest_read);
    if (const auto failure = view.failure()) {
      computed.trouble = failed(failure->what);
      return computed;
    }
    computed.answer = std::move(done.answer);
    if (view.saw() != raft::Index{}) computed.depends_on = Place{view.saw(), term};
    if (done.batch.is_empty()) return computed;
    const Command command{region_.epoch, WriteRows{std::move(done.batch)}};
    Result<Place, Trouble> place = door_.propose(encode(command));
    if (!place.has_value()) {
      computed.trouble = std::move(place.error());
      return computed;
    }
    proposed_.add(std::get<WriteRows>(command.what).batch, place.value().index);
    computed.depends_on = place.value();
    computed.has_proposed = true;
    return computed;
  }

  Fate apply(const raft::Entry& entry, std::vector<ReplicaNote>& born) {
    if (entry.kind == raft::EntryKind::configuration)
      members_ = raft::Configuration::decode(entry.data).value();
    if (entry.kind != raft::EntryKind::command) return Fate::done;
    std::optional<Command> command = decode_command(entry.data);
    PATINA_ASSERT(command, "what a leader has proposed can be read");
    const Epoch epoch = region_.epoch;
    Effect effect = cluster::apply(region_, std::move(*command));
    if (effect.is_refused) return Fate::refused;
    if (region_.epoch != epoch) proposed_.clear();  // all of it will be refused: it is no ground
    if (!effect.batch.is_empty()) {
      store_.take_safepoint(effect.batch);
      const auto written = store_.engine.write(effect.batch);
      PATINA_ASSERT(written.has_value(), "rows enter the memory of the engine");
    }
    if (effect.born)
      born.push_back({std::move(*effect.born), {raft::Index{1}, raft::Term{1}}, members_});
    return Fate::done;
  }

  Region region_;
  Applied applied_;
  raft::Configuration members_;
  NodeStore& store_;
  GroupDoor door_;
  raft::Term refreshed_;
  ProposedRows proposed_;  // of proposed_term_, and not applied
  raft::Term proposed_term_;
};

}  // namespace patina::cluster
