// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/follower_reads.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/codecs/question_codecs.hpp>
#include <patina/timer.hpp>
#include <server/raftstore/read_rules.hpp>

namespace patina::cluster {

FollowerReads::FollowerReads(Replica& replica, Calls& calls, Executor& executor, Driver& driver,
                             std::chrono::milliseconds attempt)
    : replica_(replica),
      calls_(calls),
      executor_(executor),
      driver_(driver),
      patience_(attempt / 3) {}

Task<Reply> FollowerReads::answer(AskRegion question) {
  return serve_follower_read(*this, std::move(question));
}

Trouble FollowerReads::not_ready() {
  Trouble trouble;
  trouble.kind = Trouble::Kind::not_ready;
  return trouble;
}

std::optional<Trouble> FollowerReads::refusal(const AskRegion& question) const {
  return replica_.refusal(question);
}

Reply FollowerReads::read(const mvcc::Request& request) const { return replica_.read(request); }

Task<bool> FollowerReads::has_applied(raft::Index index) {
  const auto reached = co_await timeout(patience_, replica_.door().reached(index));
  co_return reached.has_value();
}

Task<FollowerReads::Point> FollowerReads::ask_leader(mvcc::Timestamp at) {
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

Task<void> FollowerReads::ask_for_all() {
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

Task<FollowerReads::Point> FollowerReads::ask_for(mvcc::Timestamp at) {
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

}  // namespace patina::cluster
