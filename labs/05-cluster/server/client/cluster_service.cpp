// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/cluster_service.hpp>

#include <patina/cluster/reading.hpp>
#include <patina/cluster/region_map.hpp>

namespace patina::cluster {

ClusterService::ClusterService(Calls& calls, Executor& executor, Driver& driver,
                               std::vector<NodeId> nodes, Patience patience)
    : executor_(executor), asker_(calls, driver, std::move(nodes), patience) {}

ClusterService::~ClusterService() = default;

Task<Result<mvcc::Timestamp, ClusterService::Lost>> ClusterService::timestamp() {
  auto [sender, receiver] = oneshot<Result<mvcc::Timestamp, Lost>>();
  waiting_.push_back(std::move(sender));
  if (!is_fetching_) {
    is_fetching_ = true;
    executor_.spawn(fetch_timestamps()).detach();
  }
  auto answer = co_await receiver;
  if (!answer.has_value()) co_return unexpected(Lost{"this node is stopping"});
  co_return std::move(answer.value());
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::call(mvcc::Request request) {
  if (auto* const scan = std::get_if<mvcc::Scan>(&request)) {
    co_return co_await scan_regions(std::move(*scan));
  }
  if (auto* const collect = std::get_if<mvcc::Collect>(&request)) {
    co_return co_await collect_region(std::move(*collect));
  }
  if (auto* const release = std::get_if<mvcc::Release>(&request)) {
    co_return co_await release_each(std::move(*release));
  }
  const Time deadline = asker_.deadline();
  co_return co_await ask_pieces(std::move(request), deadline);
}

Task<Result<std::vector<Region>, ClusterService::Lost>> ClusterService::split(std::string key) {
  const Time deadline = asker_.deadline();
  Attempt attempt;
  while (asker_.is_before(deadline)) {
    const Route* const found = asker_.map().find(key);
    if (found == nullptr) {
      FindRegion wanted{key};
      co_await asker_.look_up(std::move(wanted), deadline, attempt);
      continue;
    }
    const Route route = *found;
    Question question = SplitRegion{route.region.group, route.region.epoch, key};
    std::optional<Reply> reply =
        co_await asker_.ask_region(route, std::move(question), deadline, attempt);
    if (!reply) continue;
    if (auto* const regions = std::get_if<std::vector<Region>>(&*reply)) {
      for (const Region& region : *regions) asker_.map().report({region, route.leader});
      co_return std::move(*regions);
    }
    co_return unexpected(Lost{attempt.what});
  }
  co_return unexpected(Lost{attempt.what});
}

Task<Result<Reply, ClusterService::Lost>> ClusterService::ask_map(Question question) {
  const Time deadline = asker_.deadline();
  co_return co_await asker_.ask_map(std::move(question), deadline);
}

Task<void> ClusterService::fetch_timestamps() {
  while (!waiting_.empty()) {
    std::vector<OneshotSender<Result<mvcc::Timestamp, Lost>>> asking;
    asking.swap(waiting_);  // who comes from here on needs a later one
    Question question = TakeTimestamps{asking.size()};
    Result<Reply, Lost> reply = co_await ask_map(std::move(question));
    const auto* const first =
        reply.has_value() ? std::get_if<mvcc::Timestamp>(&reply.value()) : nullptr;
    std::uint64_t ahead = 0;
    for (auto& sender : asking) {
      Result<mvcc::Timestamp, Lost> answer =
          unexpected(reply.has_value() ? Lost{"the map group gave no timestamp"} : reply.error());
      if (first != nullptr) answer = *first + 2 * ahead++;
      static_cast<void>(std::move(sender).send(std::move(answer)));
    }
  }
  is_fetching_ = false;
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::ask_pieces(mvcc::Request request,
                                                                            Time deadline) {
  Attempt attempt;
  while (asker_.is_before(deadline)) {
    Routing routing = route_request(request, asker_.map());
    if (routing.unknown) {
      FindRegion wanted{std::move(*routing.unknown)};
      co_await asker_.look_up(std::move(wanted), deadline, attempt);
      continue;
    }
    if (routing.single) {
      std::optional<Result<mvcc::Answer, Lost>> answer =
          co_await ask_piece(std::move(*routing.single), deadline, attempt);
      if (answer) co_return std::move(*answer);
      continue;
    }
    co_return co_await ask_side_by_side(std::move(routing.several), deadline);
  }
  co_return unexpected(Lost{attempt.what});
}

Task<std::optional<Result<mvcc::Answer, ClusterService::Lost>>> ClusterService::ask_piece(
    RegionRequest piece, Time deadline, Attempt& attempt) {
  AskRegion asked{piece.route.region.group, piece.route.region.epoch, std::move(piece.request)};
  std::optional<Reply> reply;
  if (reads_from_ != raft::no_node && !attempt.needs_leader && is_read(asked.request)) {
    asked.is_for_any = true;
    Question question = asked;
    reply = co_await asker_.ask_replica(reads_from_, std::move(question), deadline, attempt);
    attempt.needs_leader = !reply;
    asked.is_for_any = false;
  }
  if (!reply) {
    Question question = std::move(asked);
    reply = co_await asker_.ask_region(piece.route, std::move(question), deadline, attempt);
  }
  if (!reply) co_return std::nullopt;
  if (auto* const answer = std::get_if<mvcc::Answer>(&*reply)) {
    Result<mvcc::Answer, Lost> found = std::move(*answer);
    co_return found;
  }
  Result<mvcc::Answer, Lost> lost = unexpected(Lost{attempt.what});
  co_return lost;
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::ask_side_by_side(
    std::vector<mvcc::Request> pieces, Time deadline) {
  std::vector<JoinHandle<Result<mvcc::Answer, Lost>>> asked;
  asked.reserve(pieces.size());
  for (mvcc::Request& piece : pieces)
    asked.push_back(executor_.spawn(ask_pieces(std::move(piece), deadline)));
  std::vector<mvcc::Answer> answers;
  std::optional<Lost> lost;
  for (auto& handle : asked) {
    Result<mvcc::Answer, Lost> answer = co_await handle;
    if (answer.has_value())
      answers.push_back(std::move(answer.value()));
    else
      lost = std::move(answer.error());
  }
  if (lost) co_return unexpected(std::move(*lost));
  co_return join_answers(std::move(answers));
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::collect_region(
    mvcc::Collect collect) {
  const Time deadline = asker_.deadline();
  Attempt attempt;
  while (asker_.is_before(deadline)) {
    const Route* const found = asker_.map().find(collect.begin);
    if (found == nullptr) {
      FindRegion wanted{collect.begin};
      co_await asker_.look_up(std::move(wanted), deadline, attempt);
      continue;
    }
    const KeyRange keys = found->region.keys;
    const bool is_last = !keys.end || (collect.end && *keys.end >= *collect.end);
    mvcc::Collect part = collect;
    if (!is_last) part.end = keys.end;
    RegionRequest piece{*found, std::move(part)};
    std::optional<Result<mvcc::Answer, Lost>> answer =
        co_await ask_piece(std::move(piece), deadline, attempt);
    if (!answer) continue;
    if (answer->has_value() && !is_last) {
      auto& next = std::get<mvcc::Collect::Answer>(answer->value()).next;
      if (!next) next = keys.end;
    }
    co_return std::move(*answer);
  }
  co_return unexpected(Lost{attempt.what});
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::release_each(
    mvcc::Release release) {
  const Time deadline = asker_.deadline();
  Attempt attempt;
  while (!release.keys.empty()) {
    if (!asker_.is_before(deadline)) co_return unexpected(Lost{attempt.what});
    const Route* const found = asker_.map().find(release.keys.back());
    if (found == nullptr) {
      FindRegion wanted{release.keys.back()};
      co_await asker_.look_up(std::move(wanted), deadline, attempt);
      continue;
    }
    mvcc::Release one{release.start, {release.keys.back()}};
    RegionRequest piece{*found, std::move(one)};
    std::optional<Result<mvcc::Answer, Lost>> answer =
        co_await ask_piece(std::move(piece), deadline, attempt);
    if (!answer) continue;
    if (!answer->has_value()) co_return std::move(*answer);
    release.keys.pop_back();
  }
  co_return mvcc::Answer(mvcc::Release::Answer{});
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::scan_regions(mvcc::Scan scan) {
  const Time deadline = asker_.deadline();
  Attempt attempt;
  mvcc::Scan::Answer all;
  while (asker_.is_before(deadline)) {
    const Route* const found = find_for(scan);
    if (found == nullptr) {
      FindRegion first{scan.is_backward ? scan.end.value_or("") : scan.begin, scan.is_backward};
      co_await asker_.look_up(std::move(first), deadline, attempt);
      continue;
    }
    const KeyRange keys = found->region.keys;
    RegionRequest piece{*found, clipped(scan, keys)};
    std::optional<Result<mvcc::Answer, Lost>> answer =
        co_await ask_piece(std::move(piece), deadline, attempt);
    if (!answer) continue;
    if (!answer->has_value()) co_return std::move(*answer);
    auto& part = std::get<mvcc::Scan::Answer>(answer->value());
    scan.limit -= std::min<std::uint64_t>(scan.limit, part.rows.size());
    std::move(part.rows.begin(), part.rows.end(), std::back_inserter(all.rows));
    const bool is_last = scan.is_backward ? keys.begin <= scan.begin
                                          : !keys.end || (scan.end && *keys.end >= *scan.end);
    all.has_more = part.has_more || !is_last;
    if (part.has_more || is_last || scan.limit == 0) co_return mvcc::Answer(std::move(all));
    if (scan.is_backward)
      scan.end = keys.begin;
    else
      scan.begin = *keys.end;
  }
  co_return unexpected(Lost{attempt.what});
}

const Route* ClusterService::find_for(const mvcc::Scan& scan) const {
  return scan.is_backward ? asker_.map().find_before(scan.end.value_or(""))
                          : asker_.map().find(scan.begin);
}

mvcc::Scan ClusterService::clipped(mvcc::Scan scan, const KeyRange& keys) {
  scan.begin = std::max(scan.begin, keys.begin);
  if (keys.end && (!scan.end || *keys.end < *scan.end)) scan.end = keys.end;
  return scan;
}

}  // namespace patina::cluster
