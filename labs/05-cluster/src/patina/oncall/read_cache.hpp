// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5k: ReadCache, a Service that answers repeated reads from memory.
//
// Different parts of a shop's web page often read the same key. This layer keeps the latest answers
// in a ring buffer, which all transactions of the node share. Writes pass through and invalidate
// nothing.
//
// Gain: a Get that is repeated at once costs no second request.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/service.hpp>
#include <patina/oncall/telemetry.hpp>

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>

namespace patina::oncall {

class ReadCache final : public mvcc::Service {
 public:
  using Reply = Result<mvcc::Answer, mvcc::Unreachable>;

  ReadCache(mvcc::Service& next, Telemetry& telemetry) : next_(next), telemetry_(telemetry) {}

  Task<Result<mvcc::Timestamp, mvcc::Unreachable>> timestamp() override {
    return next_.timestamp();
  }

  Task<Reply> call(mvcc::Request request) override {
    if (auto* const get = std::get_if<mvcc::Get>(&request)) return read(std::move(*get));
    return next_.call(std::move(request));
  }

 private:
  struct Entry {
    mvcc::Get get;
    mvcc::Get::Answer answer;
  };

  Task<Reply> read(mvcc::Get get) {
    if (const Entry* const entry = find(get)) co_return mvcc::Answer(entry->answer);
    Task<Reply> request = next_.call(get);
    Reply reply = co_await request;
    if (reply.has_value()) keep(get, std::get<mvcc::Get::Answer>(reply.value()));
    co_return reply;
  }

  const Entry* find(const mvcc::Get& get) {
    for (std::size_t i = 0; i < entries_.size(); ++i) {
      const std::optional<Entry>& entry = entries_[i];
      if (!entry || entry->get.key != get.key || entry->get.at != get.at) continue;
      telemetry_.count("cache_hits");
      telemetry_.log("cache entry " + std::to_string(i) + " answers a read of " + get.key);
      return &*entry;
    }
    return nullptr;
  }

  void keep(const mvcc::Get& get, const mvcc::Get::Answer& answer) {
    if (answer.blocker) return;
    telemetry_.log("cache entry " + std::to_string(oldest_) + " now holds " + get.key);
    entries_[oldest_] = Entry{get, answer};
    oldest_ = (oldest_ + 1) % entries_.size();
  }

  mvcc::Service& next_;
  Telemetry& telemetry_;
  std::array<std::optional<Entry>, 4> entries_;
  std::size_t oldest_ = 0;
};

}  // namespace patina::oncall
