// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// LogStory: a node's log to which several groups write for a long time, by chance and by the rules
// of Raft: entries, votes, snapshots of their own and of a leader.
//
//   LogStory story(seed, 3);            three groups
//   story.go_on(20);                    20 more records; ten make a segment
//   story.first_needed()                what LogUse says
//   story.found_in(first)               the groups that Recovery finds in the log from this segment
//                                       on, as text
// Whoever keeps old segments is written anew, as the host of the groups does it.
// Thread rule: one thread.
#pragma once

#include <patina/base/random.hpp>
#include <testkit/cluster/noted_log.hpp>

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace testkit::cluster {

class LogStory {
 public:
  LogStory(std::uint64_t seed, std::size_t groups)
      : random_(patina::base::Random::stream(seed, "log")), groups_(groups) {}

  void go_on(int records) {
    for (; records > 0; --records) write_one(random_.below(groups_.size()));
    if (segment() <= 5) return;
    for (const GroupId group : use_.pinned_by(segment() - 5))
      if (auto found = recover(1)) write(group, found->at(group));
  }
  std::uint64_t first_needed() const { return use_.first_needed(); }

  std::string found_in(std::uint64_t first) const {
    const auto groups = recover(first);
    if (!groups) return "entries are missing";
    std::string text;
    for (const auto& [id, group] : *groups) {
      text += to_string(id) + ": term " + to_string(group.hard_state.term) + ", vote " +
              to_string(group.hard_state.vote);
      if (group.snapshot != nullptr) text += ", snapshot " + to_string(group.snapshot->index);
      for (const auto& entry : group.entries)
        text += " " + to_string(entry.index) + "@" + to_string(entry.term);
      text += "; ";
    }
    return text;
  }

 private:
  using GroupId = patina::cluster::GroupId;
  using LogRecord = patina::cluster::LogRecord;
  using Term = patina::raft::Term;
  using Index = patina::raft::Index;

  struct Group {
    std::uint64_t term = 1, base = 0, last = 0;  // base: of the snapshot
  };

  std::uint64_t segment() const { return 1 + records_.size() / 10; }

  void write(GroupId group, decltype(LogRecord::what) what) {
    const std::uint64_t to = segment();
    records_.push_back({group, std::move(what)});
    use_.note(records_.back(), to);
  }

  void write_one(std::size_t number) {
    Group& group = groups_[number];
    const GroupId id{number + 1};
    const bool has_entries = group.last > group.base;
    const std::uint64_t kind = random_.below(16);
    if (kind < 2) {
      write(id, patina::raft::HardState{
                    Term{++group.term}, patina::raft::NodeId{1 + random_.below(3)}, {}});
    } else if (kind < 4 && has_entries) {
      group.base = random_.between(group.base + 1, group.last);
      write(id, snapshot(group, true));
    } else if (kind == 4) {
      group.base = group.last = group.last + random_.between(1, 5);
      write(id, snapshot(group, false));
    } else {
      if (kind == 5 && has_entries) group.last = random_.between(group.base, group.last - 1);
      ++group.last;
      write(id, patina::raft::Entry{Index{group.last}, Term{group.term}, {}});
    }
  }

  static patina::cluster::KeptSnapshot snapshot(const Group& group, bool keeps_log) {
    return {std::make_shared<const patina::raft::Snapshot>(
                patina::raft::Snapshot{Index{group.base}, Term{group.term}, {}, {}}),
            keeps_log};
  }

  std::optional<NotedRecovery::Groups> recover(std::uint64_t first) const {
    NotedRecovery recovery;
    for (std::size_t i = 10 * (first - 1); i < records_.size(); ++i) recovery.take(records_[i]);
    return std::move(recovery).finish();
  }

  patina::base::Random random_;
  std::vector<Group> groups_;
  std::vector<LogRecord> records_;
  NotedLogUse use_;
};

}  // namespace testkit::cluster
