// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the harm that counts in task 3j: two leaders of one term, a committed entry that is lost or
// replaced, and a stale read. Unlike the simulator's referee, it reports only actual harm, and not
// a broken rule that might lead to harm later.
// Thread rule: one thread.
#pragma once

#include <testkit/raft/solo.hpp>

#include <map>
#include <optional>
#include <string>

namespace testkit::attack {

struct Harm {
  // "leaders" (two in one term), "lost" or "replaced" (a committed entry), or "stale" (a read). Two
  // more kinds are made elsewhere: "rule" if a rule of search_rules.hpp is broken, and "unfair" if
  // the script harms the correct Raft too (script_view.cpp).
  std::string kind;
  std::string text;
  raft::NodeId node;
  raft::Index index = {};   // the index of the affected entry
  raft::NodeId rival = {};  // the first of two leaders
};

class HarmChecker {
 public:
  void on_read_request(std::uint64_t number);

  // Call it after each input of a node.
  std::optional<Harm> check(const raft::Solo& node);

 private:
  struct Committed {
    raft::Entry entry;
    raft::Term term;  // the term in which the entry was committed
  };

  std::optional<Harm> check_leader(const raft::Solo& node);
  std::optional<Harm> check_commits(const raft::Solo& node);
  std::optional<Harm> check_reads(const raft::Solo& node) const;

  std::map<raft::Term, raft::NodeId> leaders_;
  std::map<raft::Index, Committed> committed_;
  raft::Index last_write_;                         // the newest committed proposal
  std::map<std::uint64_t, raft::Index> must_see_;  // last_write_ when each read was requested
};

}  // namespace testkit::attack
