// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// BlockedClients: wraps the Service that a node's clients use. It passes each request on, and
// counts the clients that wait for a pessimistic lock. The command INFO shows that count.
//
// Interface: blocked.count()
//
// A client is counted only once it sends its second request for a lock. By then its first request
// has timed out in the queue of the region's leader, so the leader has reported the wait to the
// deadlock detector.
// Lifetime: this object must outlive the executor's tasks.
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
  // A transaction that gives up is never removed from refused_, so the set's size is limited. When
  // it is full, the oldest entry is dropped.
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
  std::set<mvcc::Timestamp> refused_;  // transactions whose last Hold was answered `blocked`
  std::size_t count_ = 0;
};

}  // namespace patina::app
