// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// MapServer: the map group on one node. It gives timestamps, knows where regions are, and numbers
// new ones (5d).
//
// Interface:
//   co_await server.answer(question)   TakeTimestamps, FindRegion, ReportRegion, NewGroup,
//                                      DeclareZone or AnnounceRestore
//   server.apply(committed)            applies what the group has committed
//   server.note(), restore(note)       the whole state as a few bytes
//   server.routes()                    the map as this node knows it
//   server.nodes(), commit(entry)      the nodes that have joined or left (roster.hpp)
//   server.zones()                     the zones that nodes have declared
//
// Only the leader answers. A timestamp needs no log entry, but the other nodes must confirm that
// this node still leads; otherwise a leader that was cut off would give old timestamps. Only the
// map group's leader knows who leads each region. This is not in the log: a new leader learns it
// from the next reports.
// Thread rule: the executor's thread.
#pragma once

#include <patina/cluster/codec.hpp>
#include <patina/cluster/region_map.hpp>
#include <patina/cluster/timestamp_window.hpp>
#include <server/common/zoning.hpp>
#include <server/pd/steady_day.hpp>
#include <server/raftstore/group_door.hpp>

#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace patina::cluster {

// What an entry of the map group says.
struct MoveEnd {
  Timestamp end;
};
inline auto fields(MoveEnd& m) { return std::tie(m.end); }
struct TakeGroup {};
inline auto fields(TakeGroup&) { return std::tuple<>(); }
struct NameCluster {
  std::uint64_t id = 0;  // random
};
inline auto fields(NameCluster& n) { return std::tie(n.id); }
struct CountRestore {};
inline auto fields(CountRestore&) { return std::tuple<>(); }
using MapEntry =
    std::variant<MoveEnd, TakeGroup, Region, NodeRecord, DeclareZone, NameCluster, CountRestore>;

// Adds the record, or advances the state of a known node. Returns true iff that changes anything.
bool merge_record(std::vector<NodeRecord>& records, const NodeRecord& record);

class MapServer {
 public:
  MapServer(Groups& groups, Signal& work, const SteadyDay& day);

  GroupDoor& door() { return door_; }
  std::vector<Route> routes() const { return map_.routes(); }
  raft::Index applied() const { return applied_; }

  const std::vector<NodeRecord>& nodes() const { return nodes_; }
  const Zoning& zones() const { return zones_; }
  std::uint64_t cluster_id() const { return cluster_id_; }  // 0: it has none yet
  bool is_stuck() const { return is_stuck_; }  // at an entry or snapshot that it cannot read

  Task<Reply> answer(Question question);
  Task<bool> commit(MapEntry entry);  // returns true iff it is applied
  void apply(const std::vector<raft::Entry>& entries);
  // All that a turn has for the group: its snapshot, entries and reads. `node` is told.
  void apply(const Committed& committed, raft::Node& node);

  std::string note() const;
  [[nodiscard]] bool restore(std::string_view note);

 private:
  static Trouble not_ready();
  void begin_term();
  std::uint64_t now_ms() const;
  Reply route(const FindRegion& find) const;
  Task<Reply> timestamps(std::uint64_t count);
  Reply timestamps_from(Timestamp first) const;

  // One entry is under way at a time; who comes meanwhile waits for the same.
  std::optional<Place> move_end(Timestamp end);

  Task<Reply> take_report(Route reported);
  Task<Reply> new_group();
  Task<Reply> take_zone(DeclareZone label);
  Task<Reply> count_restore(AnnounceRestore announcement);
  void apply(const DeclareZone& label);
  static raft::Bytes entry_of(MapEntry command);
  void apply(const raft::Entry& entry);

  const SteadyDay& day_;
  GroupDoor door_;
  raft::Index applied_;
  TimestampWindow window_;
  RegionMap map_;
  GroupId next_group_{first_region.value() + 1};
  std::map<raft::Index, GroupId> groups_taken_;  // by whom a number is waited for
  raft::Term term_;                              // in which this node began to lead
  std::uint64_t first_ms_ = 0;                   // the high-water mark then
  std::uint64_t began_ms_ = 0;                   // and day_ then
  std::vector<NodeRecord> nodes_;
  Zoning zones_;
  std::uint64_t cluster_id_ = 0;
  std::uint64_t restores_ = 0;  // how many were announced (client/restore_gate.hpp)
  bool is_stuck_ = false;
  bool is_moving_end_ = false;
  Place moving_;  // the entry that moves the end
};

}  // namespace patina::cluster
