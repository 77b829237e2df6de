// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// MapServer: the map group on one node. It gives timestamps, knows where regions are, and numbers
// new ones (5d).
//
// Interface:
//   co_await server.answer(question)   TakeTimestamps, FindRegion, ReportRegion or NewGroup
//   server.apply(committed)            applies what the group has committed
//   server.note(), restore(note)       the whole state as a few bytes
//   server.routes()                    the map as this node knows it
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
using MapCommand = std::variant<MoveEnd, TakeGroup, Region>;

class MapServer {
 public:
  MapServer(Groups& groups, Signal& work, const SteadyDay& day)
      : day_(day), door_(groups, map_group, work) {
    map_.report({{first_region, {}, Epoch{1}}, raft::no_node});
  }

  GroupDoor& door() { return door_; }
  std::vector<Route> routes() const { return map_.routes(); }
  raft::Index applied() const { return applied_; }

  Task<Reply> answer(Question question) {
    if (!door_.leads()) co_return door_.why_not();
    begin_term();
    if (const auto* take = std::get_if<TakeTimestamps>(&question)) {
      co_return co_await timestamps(take->count);
    }
    if (const auto* find = std::get_if<FindRegion>(&question)) co_return route(*find);
    if (const auto* report = std::get_if<ReportRegion>(&question)) {
      co_return co_await take_report(report->route);
    }
    co_return co_await new_group();
  }

  void apply(const std::vector<raft::Entry>& entries) {
    for (const raft::Entry& entry : entries) {
      if (entry.index > applied_) {
        if (entry.kind == raft::EntryKind::command) apply(entry);
        applied_ = entry.index;
      }
      door_.on_entry(entry, Fate::done);
    }
  }

  std::string note() const {
    std::vector<Region> regions;
    for (const Route& each : map_.routes()) regions.push_back(each.region);
    storage::ByteWriter writer;
    writer.number(applied_.value());
    writer.number(window_.end().value());
    writer.number(next_group_.value());
    writer.text(to_bytes(regions));
    return std::move(writer).take();
  }
  [[nodiscard]] bool restore(std::string_view note) {
    storage::ByteReader reader(note);
    const raft::Index applied{reader.number()};
    const Timestamp end{reader.number()};
    const GroupId next{reader.number()};
    const auto regions = from_bytes<std::vector<Region>>(reader.text());
    if (!reader.is_whole() || !regions) return false;
    applied_ = applied;
    window_.applied(end);
    next_group_ = next;
    for (const Region& region : *regions) map_.report({region, raft::no_node});
    return true;
  }

 private:
  static Trouble not_ready() {
    Trouble trouble;
    trouble.kind = Trouble::Kind::not_ready;
    return trouble;
  }

  void begin_term() {
    const raft::Term term = door_.glance().term;
    if (term == term_) return;
    term_ = term;
    is_moving_end_ = false;
    window_.lead();
  }

  Reply route(const FindRegion& find) const {
    const Route* const found = find.is_before ? map_.find_before(find.key) : map_.find(find.key);
    if (found == nullptr) return not_ready();  // a region that was born and has not reported yet
    return *found;
  }

  Task<Reply> timestamps(std::uint64_t count) {
    const raft::Term term = term_;
    const bool is_leader = co_await door_.confirmed();
    if (!is_leader || door_.glance().term != term) co_return door_.why_not();
    const std::optional<Timestamp> first = window_.take(count, day_.milliseconds());
    const std::optional<Timestamp> end = window_.next_end(day_.milliseconds());
    if (first) {
      if (end) static_cast<void>(move_end(*end));
      co_return *first;
    }
    const std::optional<Place> place = move_end(end.value_or(window_.end()));
    if (!place) co_return not_ready();
    const Fate fate = co_await door_.applied(*place);
    if (fate != Fate::done || door_.glance().term != term) co_return door_.why_not();
    const std::optional<Timestamp> later = window_.take(count, day_.milliseconds());
    if (!later) co_return not_ready();
    co_return *later;
  }

  // One entry is under way at a time; who comes meanwhile waits for the same.
  std::optional<Place> move_end(Timestamp end) {
    if (is_moving_end_) return moving_;
    const Result<Place, Trouble> place = door_.propose(entry_of(MoveEnd{end}));
    if (!place.has_value()) return std::nullopt;
    is_moving_end_ = true;
    return moving_ = place.value();
  }

  Task<Reply> take_report(Route reported) {
    const Route* const known = map_.find(reported.region.keys.begin);
    const bool is_known = known != nullptr && known->region == reported.region;
    if (is_known) {
      map_.report(reported);
      co_return Noted{};
    }
    const Result<Place, Trouble> place = door_.propose(entry_of(reported.region));
    if (!place.has_value()) co_return place.error();
    const Fate fate = co_await door_.applied(place.value());
    if (fate != Fate::done) co_return door_.why_not();
    map_.report(reported);
    co_return Noted{};
  }

  Task<Reply> new_group() {
    const Result<Place, Trouble> place = door_.propose(entry_of(TakeGroup{}));
    if (!place.has_value()) co_return place.error();
    groups_taken_.emplace(place.value().index, GroupId{});
    const Fate fate = co_await door_.applied(place.value());
    const auto taken = groups_taken_.extract(place.value().index);
    if (fate != Fate::done || !taken) co_return door_.why_not();
    co_return taken.mapped();
  }

  static raft::Bytes entry_of(MapCommand command) { return raft::Bytes(to_bytes(command)); }

  void apply(const raft::Entry& entry) {
    const std::optional<MapCommand> command = from_bytes<MapCommand>(entry.data.view());
    PATINA_ASSERT(command, "what a leader has proposed can be read");
    if (const auto* move = std::get_if<MoveEnd>(&*command)) {
      window_.applied(move->end);
      if (entry.index >= moving_.index) is_moving_end_ = false;
    } else if (const auto* region = std::get_if<Region>(&*command)) {
      map_.report({*region, raft::no_node});
    } else {
      const auto waiting = groups_taken_.find(entry.index);
      if (waiting != groups_taken_.end()) waiting->second = next_group_;
      ++next_group_;
    }
  }

  const SteadyDay& day_;
  GroupDoor door_;
  raft::Index applied_;
  TimestampWindow window_;
  RegionMap map_;
  GroupId next_group_{first_region.value() + 1};
  std::map<raft::Index, GroupId> groups_taken_;  // by whom a number is waited for
  raft::Term term_;                              // in which this node began to lead
  bool is_moving_end_ = false;
  Place moving_;  // the entry that moves the end
};

}  // namespace patina::cluster
