// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ClusterService: the cluster behind the interface of a transaction's client (mvcc/service.hpp). It
// knows in which region each key is, asks there, and asks again elsewhere if that was wrong (5e).
//
// Interface:
//   ClusterService service(calls, executor, driver, nodes, patience)
//   co_await service.timestamp(), call(request)     as Service says
//   co_await service.split(key)                     splits the region of `key` at this key
//   co_await service.ask_map(question)              a question for the map group's leader
//   service.read_from(node)                         from now on this node's replicas answer reads
//                                                   if they can (5j); no_node: leaders do
//
// One question asks for the timestamps of all waiting clients. The pieces of a request go to their
// regions in parallel. Asking again is safe, because each request of a transaction may arrive twice
// (mvcc/requests.hpp). A client that gets no answer during `patience` gets Unreachable, with the
// last error. Thread rule: the executor's thread.
#pragma once

#include <patina/cluster/reading.hpp>
#include <patina/cluster/route_request.hpp>
#include <patina/executor.hpp>
#include <patina/oneshot.hpp>
#include <server/client/asker.hpp>
#include <server/client/later_requests.hpp>

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

class ClusterService final : public mvcc::Service {
 public:
  using Lost = mvcc::Unreachable;

  ClusterService(Calls& calls, Executor& executor, Driver& driver, std::vector<NodeId> nodes,
                 Patience patience = {})
      : executor_(executor), asker_(calls, driver, std::move(nodes), patience) {}

  const RegionMap& map() const { return asker_.map(); }
  Asker& asker() { return asker_; }  // for requests beyond those of transactions
  void read_from(NodeId node) { reads_from_ = node; }

  Task<Result<mvcc::Timestamp, Lost>> timestamp() override {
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

  Task<Result<mvcc::Answer, Lost>> call(mvcc::Request request) override {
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

  // The regions that are there now, or why there was no split.
  Task<Result<std::vector<Region>, Lost>> split(std::string key) {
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

  // Asks one node after the other until the map group's leader answers.
  Task<Result<Reply, Lost>> ask_map(Question question) {
    const Time deadline = asker_.deadline();
    co_return co_await asker_.ask_map(std::move(question), deadline);
  }

 private:
  Task<void> fetch_timestamps() {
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

  Task<Result<mvcc::Answer, Lost>> ask_pieces(mvcc::Request request, Time deadline) {
    Attempt attempt;
    while (asker_.is_before(deadline)) {
      Division division = divide_any(request, asker_.map());
      if (division.unknown) {
        FindRegion wanted{std::move(*division.unknown)};
        co_await asker_.look_up(std::move(wanted), deadline, attempt);
        continue;
      }
      if (division.pieces.size() == 1) {
        std::optional<Result<mvcc::Answer, Lost>> answer =
            co_await ask_piece(std::move(division.pieces.front()), deadline, attempt);
        if (answer) co_return std::move(*answer);
        continue;
      }
      co_return co_await ask_side_by_side(std::move(division.pieces), deadline);
    }
    co_return unexpected(Lost{attempt.what});
  }

  Task<std::optional<Result<mvcc::Answer, Lost>>> ask_piece(Piece piece, Time deadline,
                                                            Attempt& attempt) {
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

  // Each piece goes its own way from here: its region may split, and it may be divided again.
  Task<Result<mvcc::Answer, Lost>> ask_side_by_side(std::vector<Piece> pieces, Time deadline) {
    std::vector<JoinHandle<Result<mvcc::Answer, Lost>>> asked;
    for (Piece& piece : pieces)
      asked.push_back(executor_.spawn(ask_pieces(std::move(piece.request), deadline)));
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
    co_return join_any(std::move(answers));
  }

  // One region's part; `next` leads on to the region behind it.
  Task<Result<mvcc::Answer, Lost>> collect_region(mvcc::Collect collect) {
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
      Piece piece{*found, std::move(part)};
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

  // Key by key: a transaction seldom locks many keys that it does not write.
  Task<Result<mvcc::Answer, Lost>> release_each(mvcc::Release release) {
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
      Piece piece{*found, std::move(one)};
      std::optional<Result<mvcc::Answer, Lost>> answer =
          co_await ask_piece(std::move(piece), deadline, attempt);
      if (!answer) continue;
      if (!answer->has_value()) co_return std::move(*answer);
      release.keys.pop_back();
    }
    co_return mvcc::Answer(mvcc::Release::Answer{});
  }

  // From region to region, in the direction of the scan, until there are rows enough.
  Task<Result<mvcc::Answer, Lost>> scan_regions(mvcc::Scan scan) {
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
      Piece piece{*found, clipped(scan, keys)};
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

  // The region in which a scan begins. Backward that is the one that holds the keys before `end`.
  const Route* find_for(const mvcc::Scan& scan) const {
    return scan.is_backward ? asker_.map().find_before(scan.end.value_or(""))
                            : asker_.map().find(scan.begin);
  }

  static mvcc::Scan clipped(mvcc::Scan scan, const KeyRange& keys) {
    scan.begin = std::max(scan.begin, keys.begin);
    if (keys.end && (!scan.end || *keys.end < *scan.end)) scan.end = keys.end;
    return scan;
  }

  Executor& executor_;
  Asker asker_;
  std::vector<OneshotSender<Result<mvcc::Timestamp, Lost>>> waiting_;
  bool is_fetching_ = false;
  NodeId reads_from_;  // no_node: leaders answer reads
};

}  // namespace patina::cluster
