// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the rules for reads (5j) know of the replica that they work for. A node stands behind these
// classes; in tests, a few lines do.
//
//   Leadership         a leader that wants to know whether it still leads
//   LeadingReplica     a leader whose followers want to answer reads
//   FollowingReplica   a replica that does not lead, and is asked for a read
//   is_read(request)   a Get or a Scan: a replica that does not lead may answer
//
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/context.hpp>
#include <patina/cluster/questions.hpp>
#include <patina/result.hpp>
#include <patina/task.hpp>

#include <optional>
#include <variant>

namespace patina::cluster {

inline bool is_read(const mvcc::Request& request) {
  return std::holds_alternative<mvcc::Get>(request) || std::holds_alternative<mvcc::Scan>(request);
}

class Leadership {
 public:
  virtual raft::Term term() const = 0;
  virtual Time now() const = 0;  // by this node's clock, which nobody sets
  // For so long after it has heard a leader, a node surely votes for no other one (3i).
  virtual Time::duration lease_length() const = 0;
  // Sends a message to all other nodes, and waits. true: a majority has answered, and this node
  // still led when it did. false: it leads no more.
  virtual Task<bool> ask_others() = 0;

 protected:
  ~Leadership() = default;
};

class LeadingReplica {
 public:
  // Somebody reads at this timestamp: what is proposed from now on is committed after it (4h).
  virtual void note_reader(mvcc::Timestamp at) = 0;
  virtual raft::Index committed() const = 0;  // the last entry that a majority surely has
  virtual raft::Index proposed() const = 0;   // the last entry of the log
  virtual Task<bool> still_leads() = 0;  // did it lead after this call? By lease, if it has one
  virtual Trouble why_not() const = 0;   // if it did not: whom to ask

 protected:
  ~LeadingReplica() = default;
};

class FollowingReplica {
 public:
  // Why this replica can't answer, as it is now: the request is for another epoch, or for rows that
  // were collected. Nothing: it can.
  virtual std::optional<Trouble> refusal(const AskRegion& question) const = 0;
  // How far must this replica be for a read at `at`? The leader says it, or why it can't.
  virtual Task<Result<raft::Index, Trouble>> ask_leader(mvcc::Timestamp at) = 0;
  // Waits until the entry is applied here. false: that takes too long.
  virtual Task<bool> has_applied(raft::Index index) = 0;
  virtual Reply read(const mvcc::Request& request) const = 0;  // from the rows that are here now

 protected:
  ~FollowingReplica() = default;
};

}  // namespace patina::cluster
