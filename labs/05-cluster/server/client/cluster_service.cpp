// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/cluster_service.hpp>

#include <patina/cluster/reading.hpp>
#include <patina/cluster/region_map.hpp>
#include <server/client/batches.hpp>
#include <server/client/read_ahead.hpp>

namespace patina::cluster {
namespace {

mvcc::Timestamp writer_of(const mvcc::Request& request) {
  if (const auto* const prewrite = std::get_if<mvcc::Prewrite>(&request)) return prewrite->start;
  if (const auto* const commit = std::get_if<mvcc::Commit>(&request)) return commit->start;
  if (const auto* const hold = std::get_if<mvcc::Hold>(&request)) return hold->start;
  return {};
}

}  // namespace

ClusterService::ClusterService(Calls& calls, Executor& executor, Driver& driver,
                               std::vector<NodeId> nodes, Patience patience)
    : executor_(executor), asker_(calls, driver, std::move(nodes), patience), open_(driver) {}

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

class ClusterService::Direct final : public mvcc::Service {
 public:
  explicit Direct(ClusterService& service) : service_(service) {}
  Task<Result<mvcc::Timestamp, Lost>> timestamp() override { return service_.timestamp(); }
  Task<Result<mvcc::Answer, Lost>> call(mvcc::Request request) override {
    return service_.send(std::move(request));
  }

 private:
  ClusterService& service_;
};

void ClusterService::enable_async_commit() {
  if (!modes_) modes_.emplace(std::make_unique<Direct>(*this), executor_);
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::call(mvcc::Request request) {
  return modes_ ? modes_->call(std::move(request)) : send(std::move(request));
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::send(mvcc::Request request) {
  if (auto* const scan = std::get_if<mvcc::Scan>(&request)) {
    co_return co_await scan_regions(std::move(*scan));
  }
  if (auto* const collect = std::get_if<mvcc::Collect>(&request)) {
    co_return co_await collect_region(std::move(*collect));
  }
  if (const auto* const get = std::get_if<mvcc::Get>(&request)) {
    const OpenTransaction* const reader = open_.find(get->at);
    if (reader != nullptr && reader->read_ahead != nullptr) {
      auto known = co_await reader->read_ahead->answer(*this, *get);
      if (known) co_return mvcc::Answer(std::move(*known));
    }
  }
  const auto* const prewrite = std::get_if<mvcc::Prewrite>(&request);
  const mvcc::Timestamp start = writer_of(request);
  std::vector<mvcc::Request> batches = cut_into_batches(request, limits_);
  Result<mvcc::Timestamp, Lost> fresh = mvcc::Timestamp{};
  if (prewrite != nullptr && (prewrite->is_whole || prewrite->secondaries)) {
    // In a one-phase or async commit, the leader computes the commit timestamp. It needs a fresh
    // timestamp as a lower bound. Otherwise this transaction could commit before the start
    // timestamp of another transaction that is already open.
    const OpenTransaction* const entry = open_.find(start);
    if (entry != nullptr && entry->is_explicit) fresh = co_await timestamp();
  }
  if (!fresh.has_value()) co_return unexpected(std::move(fresh.error()));
  if (prewrite != nullptr && restore_gate_.is_before_restore(start)) {
    const Lost refusal{std::string(restoring_error) + "a restore began during the transaction",
                       true};
    open_.note_outcome(start, unexpected(refusal));
    co_return unexpected(refusal);
  }
  auto work = batches.empty() ? ask_batch(std::move(request), fresh.value())
                              : ask_batches(std::move(batches));
  Result<mvcc::Answer, Lost> answer = co_await std::move(work);
  open_.note_outcome(start, answer);
  co_return answer;
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::ask_batch(mvcc::Request request,
                                                                           mvcc::Timestamp fresh) {
  if (prewrite_bytes(request) > limits_.batch_bytes / 16)
    return ask_in_turn(std::move(request), fresh);
  return ask_pieces(std::move(request), asker_.deadline(), fresh);
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::ask_in_turn(
    mvcc::Request request, mvcc::Timestamp fresh) {
  const SendWindow::Slot slot =
      co_await window_.enter(prewrite_bytes(request), 4 * limits_.batch_bytes);
  const Time deadline = asker_.deadline();
  co_return co_await ask_pieces(std::move(request), deadline, fresh);
}

// Sends the batches one after the other, so that few bytes are in flight. Each batch has its own
// deadline.
Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::ask_batches(
    std::vector<mvcc::Request> batches) {
  for (std::size_t i = 0;; ++i) {
    auto work = ask_batch(std::move(batches[i]), mvcc::Timestamp{});
    Result<mvcc::Answer, Lost> answer = co_await std::move(work);
    if (!answer.has_value() || !lets_continue(answer.value()) || i + 1 == batches.size())
      co_return answer;
  }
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
    asking.swap(waiting_);  // callers that arrive from now on wait for the next RPC
    Question question = TakeTimestamps{asking.size()};
    Result<Reply, Lost> reply = co_await ask_map(std::move(question));
    const std::optional<mvcc::Timestamp> first =
        reply.has_value() ? restore_gate_.on_timestamps(reply.value()) : std::nullopt;
    if (first) open_.on_timestamp(*first);
    std::uint64_t ahead = 0;
    for (auto& sender : asking) {
      Result<mvcc::Timestamp, Lost> answer =
          unexpected(reply.has_value() ? Lost{"the map group gave no timestamp"} : reply.error());
      if (first) answer = *first + 2 * ahead++;
      static_cast<void>(std::move(sender).send(std::move(answer)));
    }
  }
  is_fetching_ = false;
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::ask_pieces(mvcc::Request request,
                                                                            Time deadline,
                                                                            mvcc::Timestamp fresh) {
  Attempt attempt;
  while (asker_.is_before(deadline)) {
    Routing routing = route_request(request, asker_.map());
    if (routing.unknown) {
      FindRegion wanted{std::move(*routing.unknown)};
      co_await asker_.look_up(std::move(wanted), deadline, attempt);
      continue;
    }
    if (routing.single) {
      routing.single->fresh = fresh;
      std::optional<Result<mvcc::Answer, Lost>> answer =
          co_await ask_piece(std::move(*routing.single), deadline, attempt);
      if (answer) co_return std::move(*answer);
      continue;
    }
    co_return co_await ask_side_by_side(std::move(routing.several), deadline, fresh);
  }
  co_return unexpected(Lost{attempt.what});
}

Task<std::optional<Result<mvcc::Answer, ClusterService::Lost>>> ClusterService::ask_piece(
    RegionRequest piece, Time deadline, Attempt& attempt, KeyRange* covered) {
  AskRegion asked{piece.route.region.group, piece.route.region.epoch, std::move(piece.request)};
  const bool is_backward = covered != nullptr && std::get<mvcc::Scan>(asked.request).is_backward;
  asked.is_keys_only = piece.is_keys_only;
  asked.fresh = piece.fresh;
  if (const auto* const prewrite = std::get_if<mvcc::Prewrite>(&asked.request))
    if (holders_.contains(prewrite->start)) asked.inherits_from = holders_.at(prewrite->start);
  std::optional<Reply> reply;
  if (reads_from_ != raft::no_node && !attempt.needs_leader && is_read(asked.request) &&
      !asked.is_keys_only) {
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
  if (const KeyRange* const unread = unread_keys(*reply); unread != nullptr && covered != nullptr) {
    if (is_backward)
      covered->begin = unread->end.value_or("");
    else
      covered->end = unread->begin;
    Result<mvcc::Answer, Lost> empty = mvcc::Answer(mvcc::Scan::Answer());
    co_return empty;
  }
  Result<mvcc::Answer, Lost> lost = unexpected(Lost{attempt.what, attempt.is_final});
  co_return lost;
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::ask_side_by_side(
    std::vector<mvcc::Request> pieces, Time deadline, mvcc::Timestamp fresh) {
  std::vector<JoinHandle<Result<mvcc::Answer, Lost>>> asked;
  asked.reserve(pieces.size());
  for (mvcc::Request& piece : pieces)
    asked.push_back(executor_.spawn(ask_pieces(std::move(piece), deadline, fresh)));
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

}  // namespace patina::cluster
