// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's lease and read functions (5j). A failure report shows their results, along
// with the calls that they make to the scripted replicas (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/cluster/leader_lease.hpp>
#include <patina/cluster/replica_reads.hpp>
#include <testkit/cluster/scripted_reads.hpp>
#include <testkit/noted_call.hpp>

#include <utility>

namespace testkit::noted_reads {

class LeaderLease {
 public:
  patina::Task<bool> still_leads(cluster::ScriptedOffice& office) {
    return cluster::noted_lease_read(office, lease_.still_leads(office));
  }
  void give_up(cluster::Term term) {
    note_parts("your give_up(", term, ") is called");
    lease_.give_up(term);
  }

 private:
  patina::cluster::LeaderLease lease_;
};

inline constexpr auto read_point = [](cluster::ScriptedLeader& leader, cluster::Timestamp at) {
  return cluster::noted_reply(NoteText().add("your read_point(at ", at.value(), ")"),
                              patina::cluster::read_point(leader, at));
};

inline constexpr auto read_here = [](cluster::ScriptedFollower& replica,
                                     cluster::AskRegion question) {
  NoteText call;
  call.add("your read_here(a question of epoch ", question.epoch, ")");
  return cluster::noted_reply(call, patina::cluster::read_here(replica, std::move(question)));
};

}  // namespace testkit::noted_reads
