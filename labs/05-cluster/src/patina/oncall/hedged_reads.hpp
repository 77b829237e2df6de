// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5k: HedgedReads, a Service that cuts the tail latency of reads.
//
// A Get that has no answer after 60 ms is sent a second time (it is hedged), and the first answer
// to arrive is used. Both attempts read at the same timestamp, so either answer will do. To be
// hedged, a read needs a slot from a small pool. A read that gets no slot is sent only once, so
// hedging cannot double the load of a cluster that is already overloaded.
//
// Gain: if one answer in ten is 300 ms late or more, at most 5 % of the reads take over 250 ms, and
// 100 reads cost at most 140 requests. However slow the cluster is, they cost at most 200.
// Lifetime: the executor is destroyed first. Thread rule: the executor's thread.
// See also: Dean and Barroso, The Tail at Scale, 2013.
#pragma once

#include <patina/executor.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/oncall/telemetry.hpp>
#include <patina/timer.hpp>

#include <array>
#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::oncall {

class HedgedReads final : public mvcc::Service {
 public:
  using Reply = Result<mvcc::Answer, mvcc::Unreachable>;

  HedgedReads(mvcc::Service& next, Executor& executor, Telemetry& telemetry)
      : next_(next), executor_(executor), telemetry_(telemetry) {
    for (Slot& slot : slots_) {
      slot.name = "slot " + std::to_string(idle_.size());
      idle_.push_back(&slot);
    }
  }

  Task<Result<mvcc::Timestamp, mvcc::Unreachable>> timestamp() override {
    return next_.timestamp();
  }

  Task<Reply> call(mvcc::Request request) override {
    if (auto* const get = std::get_if<mvcc::Get>(&request)) return read(std::move(*get));
    return next_.call(std::move(request));
  }

 private:
  static constexpr std::chrono::milliseconds hedge_delay{60};

  // The state that a read shares with its attempts. A Slot is also a future, which becomes ready
  // when the first reply arrives.
  struct Slot {
    Poll<bool> poll(Context& context) {
      if (reply) return true;
      reader = context.waker().clone();
      return Pending{};
    }

    std::string name;
    std::vector<JoinHandle<void>> attempts;
    std::optional<Reply> reply;
    Waker reader;
  };

  // Borrows an empty slot from the pool. REQUIRES: `idle` is not empty.
  class Loan {
   public:
    explicit Loan(std::vector<Slot*>& idle) : idle_(idle), slot_(*idle.back()) {
      idle_.pop_back();
      slot_.reply.reset();
    }
    Loan(const Loan&) = delete;
    Loan& operator=(const Loan&) = delete;
    ~Loan() {
      slot_.reader = {};
      idle_.push_back(&slot_);
    }

    Slot& slot() const { return slot_; }

   private:
    std::vector<Slot*>& idle_;
    Slot& slot_;
  };

  Task<Reply> read(mvcc::Get get) {
    if (idle_.empty()) {
      telemetry_.count("reads_without_slot");
      Task<Reply> only = next_.call(std::move(get));
      co_return co_await only;
    }
    const Loan loan(idle_);
    Slot& slot = loan.slot();
    telemetry_.count("reads_begun");
    telemetry_.log(slot.name + " reads " + get.key);
    slot.attempts.push_back(executor_.spawn(attempt(slot, get)));
    const auto in_time = co_await timeout(hedge_delay, slot);
    if (!in_time.has_value()) {
      telemetry_.count("reads_hedged");
      telemetry_.log(slot.name + " asks again");
      slot.attempts.push_back(executor_.spawn(attempt(slot, get)));
      co_await slot;
    }
    slot.attempts.clear();
    telemetry_.count("reads_answered");
    co_return std::move(*slot.reply);
  }

  Task<void> attempt(Slot& slot, mvcc::Get get) {
    Task<Reply> request = next_.call(get);
    Reply reply = co_await request;
    if (slot.reply) co_return;
    telemetry_.log(slot.name + " has an answer");
    slot.reply.emplace(std::move(reply));
    std::exchange(slot.reader, {}).wake();
  }

  mvcc::Service& next_;
  Executor& executor_;
  Telemetry& telemetry_;
  std::array<Slot, 8> slots_;
  std::vector<Slot*> idle_;
};

}  // namespace patina::oncall
