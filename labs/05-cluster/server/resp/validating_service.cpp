// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/validating_service.hpp>

#include <patina/async/patience.hpp>
#include <patina/mvcc/client.hpp>
#include <patina/mvcc/serializable.hpp>

#include <algorithm>
#include <variant>

namespace patina::resp {
namespace {

std::string too_many_reads() {
  return "ERR an EXEC that writes may read at most " + std::to_string(validated_reads_max) +
         " other keys or pages of a scan, and nothing is committed: send the reads separately, or "
         "use a pipeline without MULTI";
}

Task<void> resolve_patiently(mvcc::Service& service, mvcc::Resolve request) {
  mvcc::Patience patience(mvcc::TransactionOptions().patience);
  static_cast<void>(co_await insist(patience, [&] { return mvcc::ask(service, request); }));
}

}  // namespace

ValidatingService::ValidatingService(mvcc::Service& inner, Executor& executor,
                                     std::shared_ptr<MemoryBudget> budget)
    : below_(inner), executor_(executor), pages_share_(std::move(budget)) {}

void ValidatingService::begin(mvcc::Timestamp start) {
  start_ = start;
  keys_.clear();
  watched_count_ = 0;
  pages_.clear();
  pages_share_.resize(0);
  refusal_.reset();
  validator_.reset();
  below_.stale.clear();
}

void ValidatingService::watch(const std::string& key) {
  keys_.push_back(key);
  ++watched_count_;
}

Task<Footprint::Refusal> ValidatingService::prepare(const Footprint& footprint) {
  if (footprint.keys_written() == 0) co_return std::nullopt;
  if (refusal_) co_return refusal_;
  std::erase_if(keys_, [&](const std::string& key) { return footprint.is_written(key); });
  std::ranges::sort(keys_);
  keys_.erase(std::unique(keys_.begin(), keys_.end()), keys_.end());
  const std::size_t reads = keys_.size() + pages_.size();
  if (reads > validated_reads_max + watched_count_) co_return too_many_reads();
  if (reads == 0) co_return std::nullopt;
  validator_ = std::make_unique<mvcc::Serializable>(below_);
  for (const std::string& key : keys_) {
    mvcc::Request get = mvcc::Get{key, start_, {}};
    below_.replayed = mvcc::Get::Answer();
    static_cast<void>(co_await validator_->call(std::move(get)));
  }
  for (auto& page : pages_) {
    mvcc::Request scan = std::move(page.first);
    below_.replayed = std::move(page.second);
    static_cast<void>(co_await validator_->call(std::move(scan)));
  }
  below_.replayed.reset();
  co_return std::nullopt;
}

bool ValidatingService::has_read_by_name(const std::string& key) const {
  return std::ranges::binary_search(keys_, key);
}

Task<Result<mvcc::Timestamp, mvcc::Unreachable>> ValidatingService::timestamp() {
  return below_.inner.timestamp();
}

Task<ValidatingService::Served> ValidatingService::call(mvcc::Request request) {
  if (auto* const scan = std::get_if<mvcc::Scan>(&request)) return read_page(std::move(*scan));
  if (auto* const rest = std::get_if<mvcc::Resolve>(&request); rest && rest->start == start_)
    return resolve_later(std::move(*rest));
  if (const auto* const get = std::get_if<mvcc::Get>(&request))
    if (keys_.empty() || keys_.back() != get->key) keys_.push_back(get->key);
  const bool commits = std::holds_alternative<mvcc::Prewrite>(request) ||
                       std::holds_alternative<mvcc::Commit>(request);
  return (commits && validator_ ? *validator_ : below_.inner).call(std::move(request));
}

// A page that cannot be recorded is still read, since the transaction may write nothing.
Task<ValidatingService::Served> ValidatingService::read_page(mvcc::Scan scan) {
  mvcc::Request request = scan;
  Served served = co_await below_.inner.call(std::move(request));
  if (!served.has_value() || refusal_) co_return served;
  const auto& page = std::get<mvcc::Scan::Answer>(served.value());
  if (!mvcc::blockers_of(page).empty()) co_return served;  // it will be read again
  mvcc::Scan::Answer kept;
  kept.has_more = page.has_more;
  if (!page.rows.empty()) kept.rows.push_back({page.rows.back().key, "", std::nullopt});
  scan.passes.clear();
  const std::size_t bytes = pages_share_.bytes() + sizeof(pages_.front()) + scan.begin.size() +
                            (scan.end ? scan.end->size() : 0) +
                            (kept.rows.empty() ? 0 : kept.rows.back().key.size());
  if (pages_.size() == validated_reads_max)
    refusal_ = too_many_reads();
  else if (!pages_share_.try_resize(bytes))
    refusal_ = pages_share_.refusal(bytes);
  else
    pages_.emplace_back(std::move(scan), std::move(kept));
  co_return served;
}

Task<ValidatingService::Served> ValidatingService::resolve_later(mvcc::Resolve request) {
  executor_.spawn(resolve_patiently(below_.inner, std::move(request))).detach();
  co_return mvcc::Answer(mvcc::Resolve::Answer());
}

Task<Result<mvcc::Timestamp, mvcc::Unreachable>> ValidatingService::Below::timestamp() {
  return inner.timestamp();
}

Task<ValidatingService::Served> ValidatingService::Below::call(mvcc::Request request) {
  if (replayed) co_return *replayed;
  Served served = co_await inner.call(std::move(request));
  if (!served.has_value()) co_return served;
  if (const auto* const changes = std::get_if<mvcc::Scan::Answer>(&served.value()))
    if (!changes->rows.empty()) stale.insert(changes->rows.front().key);
  co_return served;
}

}  // namespace patina::resp
