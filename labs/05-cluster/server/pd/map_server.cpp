// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/pd/map_server.hpp>

namespace patina::cluster {

bool merge_record(std::vector<NodeRecord>& records, const NodeRecord& record) {
  for (NodeRecord& known : records)
    if (known.id == record.id) {
      const bool advances = known.state < record.state;
      if (advances) known.state = record.state;
      return advances;
    }
  records.push_back(record);
  return true;
}

MapServer::MapServer(Groups& groups, Signal& work, const SteadyDay& day)
    : day_(day), door_(groups, map_group, work) {
  map_.report({{first_region, {}, Epoch{1}}, raft::no_node});
}

Task<Reply> MapServer::answer(Question question) {
  if (!door_.leads()) co_return door_.why_not();
  begin_term();
  if (const auto* take = std::get_if<TakeTimestamps>(&question)) {
    co_return co_await timestamps(take->count);
  }
  if (const auto* find = std::get_if<FindRegion>(&question)) co_return route(*find);
  if (const auto* report = std::get_if<ReportRegion>(&question)) {
    co_return co_await take_report(report->route);
  }
  if (const auto* label = std::get_if<DeclareZone>(&question)) co_return co_await take_zone(*label);
  if (const auto* announcement = std::get_if<AnnounceRestore>(&question))
    co_return co_await count_restore(*announcement);
  co_return co_await new_group();
}

void MapServer::apply(const std::vector<raft::Entry>& entries) {
  for (const raft::Entry& entry : entries) {
    if (entry.index > applied_) {
      if (entry.kind == raft::EntryKind::command) apply(entry);
      if (is_stuck_) return;
      applied_ = entry.index;
    }
    door_.on_entry(entry, Fate::done);
  }
}

void MapServer::apply(const Committed& committed, raft::Node& node) {
  if (committed.install != nullptr && !restore(committed.install->data.view())) is_stuck_ = true;
  apply(committed.entries);
  if (is_stuck_) return;
  if (const raft::Index last = last_index(committed); last != raft::Index{}) node.applied(last);
  door_.on_reads(committed.reads);
}

std::string MapServer::note() const {
  std::vector<Region> regions;
  for (const Route& each : map_.routes()) regions.push_back(each.region);
  storage::ByteWriter writer;
  writer.number(applied_.value());
  writer.number(window_.end().value());
  writer.number(next_group_.value());
  writer.text(to_bytes(regions));
  // Empty fields at the end of the record are left out.
  const bool has_id = cluster_id_ != 0 || restores_ > 0;
  const bool has_zones = !zones_.is_empty() || has_id;
  if (!nodes_.empty() || has_zones) writer.text(to_bytes(nodes_));
  if (has_zones) writer.text(to_bytes(zones_));
  if (has_id) writer.number(cluster_id_);
  if (restores_ > 0) writer.number(restores_);
  return std::move(writer).take();
}

bool MapServer::restore(std::string_view note) {
  storage::ByteReader reader(note);
  const raft::Index applied{reader.number()};
  const Timestamp end{reader.number()};
  const GroupId next{reader.number()};
  const auto regions = from_bytes<std::vector<Region>>(reader.text());
  const auto nodes = reader.is_at_end() ? std::optional(std::vector<NodeRecord>())
                                        : from_bytes<std::vector<NodeRecord>>(reader.text());
  const auto zones = reader.is_at_end() ? Zoning() : from_bytes<Zoning>(reader.text());
  const std::uint64_t cluster_id = reader.is_at_end() ? 0 : reader.number();
  const std::uint64_t restores = reader.is_at_end() ? 0 : reader.number();
  if (!reader.is_whole() || !regions || !nodes || !zones) return false;
  nodes_ = *nodes;
  zones_ = *zones;
  cluster_id_ = cluster_id;
  restores_ = restores;
  applied_ = applied;
  window_.applied(end);
  next_group_ = next;
  for (const Region& region : *regions) map_.report({region, raft::no_node});
  return true;
}

Trouble MapServer::not_ready() {
  Trouble trouble;
  trouble.kind = Trouble::Kind::not_ready;
  return trouble;
}

void MapServer::begin_term() {
  const raft::Term term = door_.glance().term;
  if (term == term_) return;
  term_ = term;
  is_moving_end_ = false;
  window_.lead();
  first_ms_ = mvcc::milliseconds_of(window_.end());
  began_ms_ = day_.milliseconds();
}

// Returns the physical time for new timestamps. Lock expiry and the safepoint depend on this time,
// so it must keep advancing. If some node's clock was once set ahead, the timestamps may be ahead
// of the wall clock. The time then advances at 15/16 of real speed, until the wall clock catches
// up.
std::uint64_t MapServer::now_ms() const {
  static constexpr std::uint64_t plausible_ms_max = std::uint64_t{1} << 44;  // the year 2527
  const std::uint64_t day = day_.milliseconds(), passed = day - began_ms_;
  return std::max(day < plausible_ms_max ? day : 0, first_ms_ + passed - passed / 16);
}

Task<bool> MapServer::commit(MapEntry entry) {
  const Result<Place, Trouble> place = door_.propose(entry_of(std::move(entry)));
  if (!place.has_value()) co_return false;
  const Fate fate = co_await door_.applied(place.value());
  co_return fate == Fate::done;
}

Reply MapServer::route(const FindRegion& find) const {
  const Route* const found = find.is_before ? map_.find_before(find.key) : map_.find(find.key);
  if (found == nullptr) return not_ready();  // a new region has not reported itself yet
  return *found;
}

Task<Reply> MapServer::timestamps(std::uint64_t count) {
  const raft::Term term = term_;
  const bool is_leader = co_await door_.confirmed();
  if (!is_leader || door_.glance().term != term) co_return door_.why_not();
  const std::optional<Timestamp> first = window_.take(count, now_ms());
  const std::optional<Timestamp> end = window_.next_end(now_ms());
  if (first) {
    if (end) static_cast<void>(move_end(*end));
    co_return timestamps_from(*first);
  }
  const std::optional<Place> place = move_end(end.value_or(window_.end()));
  if (!place) co_return not_ready();
  const Fate fate = co_await door_.applied(*place);
  if (fate != Fate::done || door_.glance().term != term) co_return door_.why_not();
  const std::optional<Timestamp> later = window_.take(count, now_ms());
  if (!later) co_return not_ready();
  co_return timestamps_from(*later);
}

Reply MapServer::timestamps_from(Timestamp first) const {
  if (restores_ == 0) return first;
  return TimestampsAfterRestore{first, restores_};
}

std::optional<Place> MapServer::move_end(Timestamp end) {
  if (is_moving_end_) return moving_;
  const Result<Place, Trouble> place = door_.propose(entry_of(MoveEnd{end}));
  if (!place.has_value()) return std::nullopt;
  is_moving_end_ = true;
  return moving_ = place.value();
}

Task<Reply> MapServer::take_report(Route reported) {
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

Task<Reply> MapServer::new_group() {
  const Result<Place, Trouble> place = door_.propose(entry_of(TakeGroup{}));
  if (!place.has_value()) co_return place.error();
  // A request that is cancelled at its deadline stays in groups_taken_, so drop old entries.
  std::erase_if(groups_taken_, [this](const auto& each) { return each.first + 1024 < applied_; });
  groups_taken_.insert_or_assign(place.value().index, GroupId{});
  const Fate fate = co_await door_.applied(place.value());
  const auto taken = groups_taken_.extract(place.value().index);
  if (fate != Fate::done || !taken) co_return door_.why_not();
  co_return taken.mapped();
}

Task<Reply> MapServer::take_zone(DeclareZone label) {
  if (zones_.label_of(label.node) == label) co_return Noted{};
  const Result<Place, Trouble> place = door_.propose(entry_of(std::move(label)));
  if (!place.has_value()) co_return place.error();
  const Fate fate = co_await door_.applied(place.value());
  if (fate != Fate::done) co_return door_.why_not();
  co_return Noted{};
}

Task<Reply> MapServer::count_restore(AnnounceRestore announcement) {
  if (announcement.is_trial) co_return Noted{};
  const bool is_applied = co_await commit(CountRestore{});
  if (!is_applied) co_return door_.why_not();
  co_return Noted{};
}

void MapServer::apply(const DeclareZone& label) {
  for (const NodeRecord& record : nodes_)
    if (record.id == label.node && record.state == NodeRecord::State::removed) return;
  zones_.declare(label);
}

raft::Bytes MapServer::entry_of(MapEntry command) { return raft::Bytes(to_bytes(command)); }

void MapServer::apply(const raft::Entry& entry) {
  const std::optional<MapEntry> command = from_bytes<MapEntry>(entry.data.view());
  if (!command) {
    is_stuck_ = true;
  } else if (const auto* record = std::get_if<NodeRecord>(&*command)) {
    merge_record(nodes_, *record);
    if (record->state == NodeRecord::State::removed) zones_.declare({record->id, {}, {}});
  } else if (const auto* label = std::get_if<DeclareZone>(&*command)) {
    apply(*label);
  } else if (const auto* name = std::get_if<NameCluster>(&*command)) {
    if (cluster_id_ == 0) cluster_id_ = name->id;
  } else if (std::holds_alternative<CountRestore>(*command)) {
    ++restores_;
  } else if (const auto* move = std::get_if<MoveEnd>(&*command)) {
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

}  // namespace patina::cluster
