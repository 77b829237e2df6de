// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// BlockedClients: the Service of a node's clients. It passes each request on, and counts the
// clients that wait for a pessimistic lock, for INFO.
//
// Interface: blocked.count()
//
// A client counts from its second request for a lock. The first one has then waited for a whole
// round at the region's leader, which has reported the wait to the deadlock detector.
// Lifetime: it outlives the executor's tasks.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/service.hpp>

#include <cstddef>
#include <memory>
#include <set>
#include <utility>
#include <variant>

namespace patina::app {

class BlockedClients final : public mvcc::Service {
 public:
  using Answered = Result<mvcc::Answer, mvcc::Unreachable>;

  explicit BlockedClients(mvcc::Service& service) : service_(service) {}

  [[nodiscard]] std::size_t count() const { return count_; }

  Task<Result<mvcc::Timestamp, mvcc::Unreachable>> timestamp() override {
    return service_.timestamp();
  }
  Task<Answered> call(mvcc::Request request) override {
    if (std::holds_alternative<mvcc::Hold>(request)) return hold(std::move(request));
    return service_.call(std::move(request));
  }

 private:
  // Transactions that gave up stay in refused_, until they are the oldest of too many.
  static constexpr std::size_t refused_max = 10'000;

  struct CountDown {
    void operator()(std::size_t* count) const { --*count; }
  };

  Task<Answered> hold(mvcc::Request request) {
    const mvcc::Timestamp start = std::get<mvcc::Hold>(request).start;
    std::unique_ptr<std::size_t, CountDown> counted;
    if (refused_.erase(start) > 0) counted.reset(&++count_);
    Answered answered = co_await service_.call(std::move(request));
    const auto* const answer =
        answered.has_value() ? std::get_if<mvcc::Hold::Answer>(&answered.value()) : nullptr;
    if (answer != nullptr && answer->blocker) refused_.insert(start);
    if (refused_.size() > refused_max) refused_.erase(refused_.begin());
    co_return answered;
  }

  mvcc::Service& service_;
  std::set<mvcc::Timestamp> refused_;  // their last request for a lock was answered `blocked`
  std::size_t count_ = 0;
};

}  // namespace patina::app
