// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/lock_waits.hpp>

#include <patina/mvcc/execute.hpp>
#include <patina/mvcc/wait_queue.hpp>
#include <patina/timer.hpp>

#include <utility>

namespace patina::cluster {

LockWaits::LockWaits(const StoreContext& context, ReplicaSet& replicas)
    : context_(context), replicas_(replicas), queue_(std::make_shared<mvcc::WaitQueue>()) {}

// A request tries once before it waits its turn: it may be a repeated one that has the lock, and
// only the rule can tell whose lock is in the way.
Task<Reply> LockWaits::hold(AskRegion question) {
  auto& asked = std::get<mvcc::Hold>(question.request);
  const Time end = context_.driver.now() + lock_wait_round(context_.config);
  const std::shared_ptr<mvcc::WaitQueue> queue = queue_;
  const mvcc::WaitPlace place = queue->enter(asked.key, asked.start);
  for (;;) {
    Replica* const replica = replicas_.find(question.group);
    if (replica == nullptr) co_return trouble_of(Trouble::Kind::unknown_region);
    AskRegion attempt = question;
    Reply reply = co_await replica->ask(std::move(attempt));
    const auto* const served = std::get_if<mvcc::Answer>(&reply);
    if (served == nullptr) co_return reply;
    const auto& answer = std::get<mvcc::Hold::Answer>(*served);
    // The last holder has committed. Its value is the one that this request has waited for.
    if (answer.outcome == mvcc::Hold::Outcome::changed && answer.committed > asked.for_update) {
      asked.for_update = answer.committed;
      continue;
    }
    if (!answer.blocker) co_return reply;
    std::optional<Reply> deadlock = co_await find_deadlock(asked.start, *answer.blocker, end);
    if (deadlock) co_return std::move(*deadlock);
    if (context_.driver.now() >= end) co_return reply;
    const auto turn = co_await timeout(end - context_.driver.now(), place.turn());
    if (!turn.has_value()) co_return reply;
  }
}

void LockWaits::on_request(const mvcc::Request& request) {
  if (queue_->is_empty()) return;
  if (std::holds_alternative<mvcc::Prewrite>(request)) return;
  if (std::holds_alternative<mvcc::Heartbeat>(request)) return;
  for (const std::string& key : mvcc::keys_of(request)) queue_->call(key);
}

Task<std::optional<Reply>> LockWaits::find_deadlock(mvcc::Timestamp waiter, mvcc::Blocker blocker,
                                                    Time deadline) {
  if (!mvcc::is_held(blocker.lock)) co_return std::nullopt;
  Question question = ReportWait{{waiter, blocker.lock.start, std::move(blocker.key)}};
  auto reply = co_await context_.client.asker().ask_map(std::move(question), deadline);
  if (!reply.has_value() || !std::holds_alternative<mvcc::Answer>(reply.value()))
    co_return std::nullopt;
  co_return std::move(reply.value());
}

}  // namespace patina::cluster
