// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/batch_service.hpp>

#include <patina/async/patience.hpp>
#include <patina/executor.hpp>
#include <patina/mvcc/settle.hpp>

#include <utility>

namespace patina::resp {

Task<void> BatchService::read_ahead(std::vector<std::string_view> keys, mvcc::Timestamp at) {
  std::vector<JoinHandle<void>> others;
  for (std::size_t i = 1; i < keys.size(); ++i)
    others.push_back(executor_.spawn(read(keys[i], at)));
  if (!keys.empty()) co_await read(keys.front(), at);
  for (JoinHandle<void>& other : others) co_await other;
}

const BatchService::Read* BatchService::find(std::string_view key) const {
  const auto found = reads_.find(key);
  return found == reads_.end() ? nullptr : &found->second;
}

Task<void> BatchService::read(std::string_view key, mvcc::Timestamp at) {
  mvcc::Get get{std::string(key), at, {}};
  Read result = co_await read_past_locks(std::move(get));
  keep_read(key, std::move(result));
}

void BatchService::keep(std::string_view key, std::optional<std::string> value) {
  keep_read(key, {Read::State::found, std::move(value), {}});
}

void BatchService::keep_read(std::string_view key, Read result) {
  if (result.value && result.value->size() > value_bytes_max) {
    result.state = Read::State::too_large;
    result.value.reset();
    has_met_large_value_ = true;
  }
  bytes_read_ += result.value ? result.value->size() : 0;
  reads_.emplace(key, std::move(result));
}

Task<BatchService::Read> BatchService::read_past_locks(mvcc::Get get) {
  mvcc::Patience patience(options_.patience);
  Read result;
  for (;;) {
    auto answer = co_await insist(patience, [&] { return mvcc::ask(cluster_, get); });
    if (!answer.has_value()) {
      result.error = std::move(answer.error());
      break;
    }
    const std::vector<mvcc::Blocker> blockers = mvcc::blockers_of(answer.value());
    if (blockers.empty()) {
      result.value = std::move(answer->value);
      co_return result;
    }
    auto settled =
        co_await insist(patience, [&] { return mvcc::settle(cluster_, blockers, get.at); });
    if (!settled.has_value()) {
      result.error = std::move(settled.error());
      break;
    }
    if (settled->live) {
      result.state = Read::State::locked;
      co_return result;
    }
    get.passes.insert(get.passes.end(), settled->passes.begin(), settled->passes.end());
  }
  result.state = Read::State::unreachable;
  co_return result;
}

Task<Result<mvcc::Timestamp, mvcc::Unreachable>> BatchService::timestamp() {
  return cluster_.timestamp();
}

Task<Result<mvcc::Answer, mvcc::Unreachable>> BatchService::call(mvcc::Request request) {
  if (std::holds_alternative<mvcc::Prewrite>(request)) return prewrite(std::move(request));
  if (const auto* const get = std::get_if<mvcc::Get>(&request)) {
    const Read* const known = find(get->key);
    if (known != nullptr && known->state == Read::State::found) return answer_from(*known);
  }
  return cluster_.call(std::move(request));
}

Task<Result<mvcc::Answer, mvcc::Unreachable>> BatchService::answer_from(const Read& read) {
  co_return mvcc::Answer(mvcc::Get::Answer{read.value, std::nullopt});
}

// If two batches block each other, the older one waits briefly. If both gave up at once, they could
// do so forever (a livelock).
Task<Result<mvcc::Answer, mvcc::Unreachable>> BatchService::prewrite(mvcc::Request request) {
  const mvcc::Timestamp start = std::get<mvcc::Prewrite>(request).start;
  Result<mvcc::Answer, mvcc::Unreachable> answer = co_await cluster_.call(std::move(request));
  if (!answer.has_value()) co_return answer;
  const auto& told = std::get<mvcc::Prewrite::Answer>(answer.value());
  if (told.blockers.empty() || told.conflict || told.committed) co_return answer;
  const auto settled = co_await mvcc::settle(cluster_, told.blockers, mvcc::Timestamp());
  if (!settled.has_value() || !settled->live) co_return answer;
  const mvcc::Timestamp holder = settled->live->lock.start;
  if (start < holder && waits_++ < waits_max) co_return answer;
  for (const mvcc::Blocker& blocker : told.blockers)
    if (blocker.lock.start == holder) locked_keys_.push_back(blocker.key);
  co_return unexpected(mvcc::Unreachable{settled->live->key + " is locked", true});
}

}  // namespace patina::resp
