// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// FollowerReads: reads of a region, on a node that does not lead it. The surroundings of task 5j.
//
// Interface:
//   FollowerReads reads(replica, calls, executor, driver, patience)
//   co_await reads.answer(question)     a Get or a Scan: its answer, or a Trouble
//
// Readers that wait share a question to the leader. Who comes while one is under way waits for the
// next one: the leader may have answered already, and written a row since.
// A read takes two thirds of a client's attempt at the most. So the client hears of a replica that
// is behind, and does not have to guess.
// Lifetime: all that it is given outlives its tasks. Thread rule: the executor's thread.
#pragma once

#include <patina/cluster/calls.hpp>
#include <patina/cluster/replica_reads.hpp>
#include <patina/executor.hpp>
#include <patina/oneshot.hpp>
#include <patina/timer.hpp>
#include <server/raftstore/replica.hpp>

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace patina::cluster {

class FollowerReads final : private FollowingReplica {
 public:
  // `attempt`: for so long a client waits for an answer.
  FollowerReads(Replica& replica, Calls& calls, Executor& executor, Driver& driver,
                std::chrono::milliseconds attempt)
      : replica_(replica),
        calls_(calls),
        executor_(executor),
        driver_(driver),
        patience_(attempt / 3) {}
  FollowerReads(const FollowerReads&) = delete;
  FollowerReads& operator=(const FollowerReads&) = delete;

  Task<Reply> answer(AskRegion question) { return read_here(*this, std::move(question)); }

 private:
  using Point = Result<raft::Index, Trouble>;

  struct Reader {
    mvcc::Timestamp at;
    OneshotSender<Point> sender;
  };

  static Trouble not_ready() {
    Trouble trouble;
    trouble.kind = Trouble::Kind::not_ready;
    return trouble;
  }

  std::optional<Trouble> refusal(const AskRegion& question) const override {
    return replica_.refusal(question);
  }
  Reply read(const mvcc::Request& request) const override { return replica_.read(request); }

  Task<bool> has_applied(raft::Index index) override {
    const auto reached = co_await timeout(patience_, replica_.door().reached(index));
    co_return reached.has_value();
  }

  Task<Point> ask_leader(mvcc::Timestamp at) override {
    auto [sender, receiver] = oneshot<Point>();
    readers_.push_back({at, std::move(sender)});
    if (!is_asking_) {
      is_asking_ = true;
      executor_.spawn(ask_for_all()).detach();
    }
    auto point = co_await receiver;
    if (!point.has_value()) co_return unexpected(not_ready());
    co_return std::move(point.value());
  }

  Task<void> ask_for_all() {
    while (!readers_.empty()) {
      std::vector<Reader> asking;
      asking.swap(readers_);
      mvcc::Timestamp latest;
      for (const Reader& reader : asking) latest = std::max(latest, reader.at);
      const Point point = co_await ask_for(latest);
      for (Reader& reader : asking) {
        Point copy = point;
        static_cast<void>(std::move(reader.sender).send(std::move(copy)));
      }
    }
    is_asking_ = false;
  }

  Task<Point> ask_for(mvcc::Timestamp at) {
    const NodeId leader = replica_.door().glance().leader;
    if (leader == raft::no_node) co_return unexpected(Trouble{});
    const Region& region = replica_.region();
    std::string question = to_bytes(Question(AskReadPoint{region.group, region.epoch, at}));
    const Time deadline = driver_.now() + patience_;
    const auto answer = co_await calls_.call(leader, std::move(question), deadline);
    const auto reply = answer.has_value() ? from_bytes<Reply>(answer.value()) : std::nullopt;
    if (!reply) co_return unexpected(not_ready());
    if (const auto* const point = std::get_if<ReadPoint>(&*reply)) co_return point->index;
    const auto* const trouble = std::get_if<Trouble>(&*reply);
    co_return unexpected(trouble != nullptr ? *trouble : not_ready());
  }

  Replica& replica_;
  Calls& calls_;
  Executor& executor_;
  Driver& driver_;
  const std::chrono::milliseconds patience_;
  std::vector<Reader> readers_;  // of the next question
  bool is_asking_ = false;
};

}  // namespace patina::cluster
