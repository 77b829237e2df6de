// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The questions to a node of the cluster, from other nodes and from its own clients.
//
//   AskRegion     a request of a transaction (mvcc/requests.hpp), for a region in an epoch
//   SplitRegion   divide the region that holds a key, at that key
//   AskPlan       run a plan over rows of a region, a page of them (5f)
//   AskReadPoint  how far a replica must be to answer a read (5j)
//   AskMembers    which nodes have replicas of a region
//   DescribeRegion  what a leader sees of its region, for the leader of the map group (5h)
//   TakeTimestamps, FindRegion, ReportRegion, NewGroup      of the leader of the map group (5d)
//   AnnounceRestore   makes that leader tell all nodes, with its timestamps, of a restore
//   ReportWait    who waits for whose pessimistic lock, for the deadlock detector at that leader
//   Greet, JoinNode, RemoveNode, AskOldest                  about nodes (node_questions.hpp)
//
// A node that can't serve a question answers with a Trouble. The client's table of 5e says what to
// do next.
//
//   not_leader      with the leader, if the node knows one: ask there
//   epoch_changed   with the current regions: use them as new routes
//   unknown_region  this node has no such region, any more or yet
//   not_ready       a new leader is catching up: ask again soon
//   overloaded      too much work: ask again later
//   lost            the leader changed during a command, which may have been applied or not
//   failed          an error of the disk, or a limit: with a sentence for people
// Thread rule: value types.
#pragma once

#include <patina/cluster/codec.hpp>
#include <patina/cluster/node_questions.hpp>
#include <patina/cluster/picture.hpp>
#include <patina/cluster/plan.hpp>
#include <patina/cluster/region.hpp>
#include <patina/mvcc/requests.hpp>
#include <patina/raft/types.hpp>

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <variant>
#include <vector>

namespace patina::mvcc {

inline auto fields(Lock& l) {
  return std::tie(l.kind, l.primary, l.start, l.ttl_ms, l.min_commit, l.short_value, l.secondaries);
}
inline auto fields(Blocker& b) { return std::tie(b.key, b.lock); }
inline auto fields(Get& g) { return std::tie(g.key, g.at, g.passes); }
inline auto fields(Get::Answer& a) { return std::tie(a.value, a.blocker); }
inline auto fields(Scan& s) {
  return std::tie(s.begin, s.end, s.at, s.limit, s.is_backward, s.passes, s.since);
}
inline auto fields(Scan::Row& r) { return std::tie(r.key, r.value, r.blocker); }
inline auto fields(Scan::Answer& a) { return std::tie(a.rows, a.has_more); }
inline auto fields(Mutation& m) { return std::tie(m.kind, m.key, m.value); }
inline auto fields(Prewrite& p) {
  return std::tie(p.start, p.primary, p.mutations, p.ttl_ms, p.is_whole, p.secondaries,
                  p.max_commit, p.for_update);
}
inline auto fields(Prewrite::Conflict& c) { return std::tie(c.key, c.with, c.committed); }
inline auto fields(Prewrite::Answer& a) {
  return std::tie(a.blockers, a.conflict, a.committed, a.min_commit);
}
inline auto fields(Commit& c) { return std::tie(c.start, c.commit, c.keys); }
inline auto fields(Commit::Answer& a) { return std::tie(a.outcome, a.min_commit); }
inline auto fields(Rollback& r) { return std::tie(r.start, r.keys); }
inline auto fields(Rollback::Answer& a) { return std::tie(a.committed); }
inline auto fields(CheckStatus& c) {
  return std::tie(c.primary, c.start, c.reader, c.now, c.is_overdue, c.is_two_phase);
}
inline auto fields(CheckStatus::Answer& a) {
  return std::tie(a.state, a.commit, a.ttl_ms, a.min_commit, a.secondaries);
}
inline auto fields(Resolve& r) { return std::tie(r.start, r.commit, r.keys); }
inline auto fields(Resolve::Answer&) { return std::tuple<>(); }
inline auto fields(CheckSecondaries& c) { return std::tie(c.start, c.keys, c.is_overdue); }
inline auto fields(CheckSecondaries::Answer& a) { return std::tie(a.state, a.commit); }
inline auto fields(Heartbeat& h) { return std::tie(h.primary, h.start, h.ttl_ms); }
inline auto fields(Heartbeat::Answer& a) { return std::tie(a.ttl_ms); }
inline auto fields(Hold& h) { return std::tie(h.start, h.key, h.for_update, h.ttl_ms); }
inline auto fields(Hold::Wait& w) { return std::tie(w.waiter, w.holder, w.key); }
inline auto fields(Hold::Answer& a) {
  return std::tie(a.outcome, a.value, a.blocker, a.committed, a.cycle);
}
inline auto fields(Release& r) { return std::tie(r.start, r.keys); }
inline auto fields(Release::Answer&) { return std::tuple<>(); }
inline auto fields(Collect& c) { return std::tie(c.step, c.safepoint, c.begin, c.end, c.limit); }
inline auto fields(Collect::Answer& a) { return std::tie(a.next, a.locks, a.removed); }

}  // namespace patina::mvcc

namespace patina::cluster {

using raft::NodeId;

struct Trouble {
  enum class Kind : std::uint8_t {
    not_leader,
    epoch_changed,
    unknown_region,
    not_ready,
    overloaded,
    lost,
    failed,
  };
  Kind kind{};
  NodeId leader;                // of not_leader; no_node: unknown
  std::vector<Region> regions;  // of epoch_changed
  std::string what;             // of failed
  friend bool operator==(const Trouble&, const Trouble&) = default;
};
inline auto fields(Trouble& t) { return std::tie(t.kind, t.leader, t.regions, t.what); }

inline std::string_view name_of(Trouble::Kind kind) {
  static constexpr std::string_view names[] = {
      "not leader", "epoch changed", "unknown region", "not ready", "overloaded", "lost", "failed"};
  const auto place = static_cast<std::size_t>(kind);  // another node has said it: any number
  return place < std::size(names) ? names[place] : "a trouble without a name";
}

// Turns a Scan into a Get of each of these keys. The answer has a row for each key with a value or
// a blocker, in this order. With has_more, its last row only names the first key that did not fit.
struct BatchGet {
  std::vector<std::string> keys;
  std::uint64_t bytes_max = 0;  // of the rows
};
inline auto fields(BatchGet& b) { return std::tie(b.keys, b.bytes_max); }

struct AskRegion {
  GroupId group;
  Epoch epoch;
  mvcc::Request request;
  bool is_for_any = false;  // a replica that does not lead may answer, too, if this is a read (5j)
  bool is_keys_only = false;  // of a Scan: its rows come without their values
  mvcc::Timestamp fresh{};    // of a Prewrite: a commit timestamp that the leader computes is later
  // Of a Prewrite: the leader first releases this transaction's pessimistic locks on its keys.
  mvcc::Timestamp inherits_from{};
  std::optional<BatchGet> batch_get{};
};
inline auto fields(AskRegion& a) {
  return std::tie(a.group, a.epoch, a.request, a.is_for_any, a.is_keys_only, a.fresh,
                  a.inherits_from, a.batch_get);
}

struct SplitRegion {
  GroupId group;
  Epoch epoch;
  std::string at;  // the new region begins here
};
inline auto fields(SplitRegion& s) { return std::tie(s.group, s.epoch, s.at); }

// Timestamps for `count` clients: the first one; each next is 2 after the one before.
struct TakeTimestamps {
  std::uint64_t count = 1;
};
inline auto fields(TakeTimestamps& t) { return std::tie(t.count); }

// The region that holds `key`; or, for a scan that goes backward, the one that holds the last key
// before it. No key is before the empty one: is_before and no key asks for the last region of all.
struct FindRegion {
  std::string key;
  bool is_before = false;
};
inline auto fields(FindRegion& f) { return std::tie(f.key, f.is_before); }

struct Route {
  Region region;
  NodeId leader;  // no_node: unknown
  friend bool operator==(const Route&, const Route&) = default;
};
inline auto fields(Route& r) { return std::tie(r.region, r.leader); }

// A leader says which region it leads: after an election, after a split, and now and then.
struct ReportRegion {
  Route route;
};
inline auto fields(ReportRegion& r) { return std::tie(r.route); }

// Rows of a region, for a replica that is too far behind for the log. All pages of a transfer are
// one snapshot; the last one brings Raft's message that speaks of it.
struct TakePage {
  GroupId group;
  std::uint64_t transfer = 0;  // a number of the sender's, for each transfer another one
  std::uint64_t page = 0;      // 0, 1, ...
  bool is_last = false;
  Region region;        // as it was when the rows were read
  std::string rows;     // a batch that puts them
  std::string message;  // of the last page
};
inline auto fields(TakePage& p) {
  return std::tie(p.group, p.transfer, p.page, p.is_last, p.region, p.rows, p.message);
}

struct NewGroup {};
inline auto fields(NewGroup&) { return std::tuple<>(); }

struct AskPlan {
  GroupId group;
  Epoch epoch;
  Plan plan;
  KeyRange keys;
  mvcc::Timestamp at;
  std::vector<mvcc::Timestamp> passes = {};  // as of a Scan
  std::uint64_t rows_max = 256;              // look at no more rows
};
inline auto fields(AskPlan& a) {
  return std::tie(a.group, a.epoch, a.plan, a.keys, a.at, a.passes, a.rows_max);
}

struct PlanPage {
  std::vector<Row> rows;                     // the result of the rows that were looked at
  std::optional<std::string> next;           // the key to go on with; none: all keys are done
  std::vector<mvcc::Blocker> blockers = {};  // if there are any, the rest says nothing yet
  std::uint64_t rows_read = 0;               // that the region has looked at
  std::uint64_t bytes_read = 0;              // of their keys and values
};
inline auto fields(PlanPage& p) {
  return std::tie(p.rows, p.next, p.blockers, p.rows_read, p.bytes_read);
}

// A replica wants to read at `at`: the leader says how far it has to be.
struct AskReadPoint {
  GroupId group;
  Epoch epoch;
  mvcc::Timestamp at;
};
inline auto fields(AskReadPoint& a) { return std::tie(a.group, a.epoch, a.at); }

struct ReadPoint {
  raft::Index index;  // the replica has applied this entry, or a later one
};
inline auto fields(ReadPoint& r) { return std::tie(r.index); }

struct AskMembers {
  GroupId group;
};
inline auto fields(AskMembers& a) { return std::tie(a.group); }

struct DescribeRegion {
  RegionSeen seen;
};
inline auto fields(DescribeRegion& d) { return std::tie(d.seen); }

// What the leader of a region should do now.
struct Advice {
  std::optional<Directive> directive;
};
inline auto fields(Advice& a) { return std::tie(a.directive); }

// The answer is Noted, or a Hold::Answer with the cycle that this wait would close.
struct ReportWait {
  mvcc::Hold::Wait wait;
};
inline auto fields(ReportWait& r) { return std::tie(r.wait); }

// The answer is Noted. A trial changes nothing: it only shows whether a node knows this question.
struct AnnounceRestore {
  bool is_trial = false;
};
inline auto fields(AnnounceRestore& a) { return std::tie(a.is_trial); }

// The answer to TakeTimestamps once a restore has been announced.
struct TimestampsAfterRestore {
  mvcc::Timestamp first;
  std::uint64_t restores = 0;  // how many have been announced
};
inline auto fields(TimestampsAfterRestore& t) { return std::tie(t.first, t.restores); }

using Question =
    std::variant<AskRegion, SplitRegion, TakeTimestamps, FindRegion, ReportRegion, NewGroup,
                 TakePage, AskPlan, AskReadPoint, AskMembers, DescribeRegion, Greet, JoinNode,
                 RemoveNode, AskOldest, ReportWait, DeclareZone, AskPlacement, AnnounceRestore>;

struct Noted {};
inline auto fields(Noted&) { return std::tuple<>(); }

// AskRegion: mvcc::Answer. SplitRegion: the halves. TakeTimestamps: the first. FindRegion: a Route.
// ReportRegion: Noted. NewGroup: a group that no region has had. AskPlan: a PlanPage. AskReadPoint:
// a ReadPoint. AskMembers: a raft::Configuration. DescribeRegion: an Advice.
using Reply = std::variant<Trouble, mvcc::Answer, std::vector<Region>, mvcc::Timestamp, Route,
                           Noted, GroupId, PlanPage, ReadPoint, raft::Configuration, Advice,
                           Greeting, NodeList, std::vector<RegionSeen>, TimestampsAfterRestore>;

}  // namespace patina::cluster
