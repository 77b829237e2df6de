// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/lock_waits.hpp>

#include <patina/mvcc/client.hpp>
#include <patina/mvcc/execute.hpp>
#include <patina/mvcc/wait_queue.hpp>
#include <patina/timer.hpp>

#include <utility>

namespace patina::cluster {

LockWaits::LockWaits(const StoreContext& context, ReplicaSet& replicas)
    : context_(context), replicas_(replicas), queue_(std::make_shared<mvcc::WaitQueue>()) {}

struct LockWaits::Waiter {
  std::shared_ptr<mvcc::WaitQueue> queue;  // keeps the queue alive for `place`
  mvcc::WaitPlace place;
  AskRegion question{};
  Time expires{};  // the waiter is dropped then, unless it repeats its request
  bool is_granted = false;
};

Task<Reply> LockWaits::hold(AskRegion question) {
  const mvcc::Hold asked = std::get<mvcc::Hold>(question.request);
  const std::shared_ptr<Waiter> waiter = enter(std::move(question));
  Reply reply = co_await wait_one_round(*waiter);
  const auto* const answer = std::get_if<mvcc::Hold::Answer>(std::get_if<mvcc::Answer>(&reply));
  if (answer == nullptr || answer->outcome != mvcc::Hold::Outcome::blocked)
    waiters_.erase({asked.key, asked.start});
  co_return reply;
}

// Returns the request's Waiter, which holds its place in the queue. Only one task can wait in a
// place, so a duplicate of a request that is still waiting gets a new place.
std::shared_ptr<LockWaits::Waiter> LockWaits::enter(AskRegion question) {
  const Time now = context_.driver.now();
  if (now >= next_sweep_) {
    std::erase_if(waiters_, [now](const auto& each) { return each.second->expires <= now; });
    next_sweep_ = now + lock_wait_round(context_.config);
  }
  const auto& asked = std::get<mvcc::Hold>(question.request);
  std::shared_ptr<Waiter>& known = waiters_[{asked.key, asked.start}];
  std::shared_ptr<Waiter> waiter =
      known.use_count() == 1
          ? known
          : std::make_shared<Waiter>(Waiter{queue_, queue_->enter(asked.key, asked.start)});
  if (!known) known = waiter;
  waiter->expires = now + mvcc::TransactionOptions().ttl;
  waiter->question = std::move(question);
  return waiter;
}

// Tries to lock the key for its first waiter, by repeating that waiter's request. This is safe,
// because the network could duplicate the request too.
void LockWaits::grant_to_first(const std::string& key) {
  const std::optional<mvcc::Timestamp> first = queue_->first(key);
  const auto found = first ? waiters_.find({key, *first}) : waiters_.end();
  if (found == waiters_.end()) return;
  Waiter& waiter = *found->second;
  Replica* const replica = replicas_.find(waiter.question.group);
  if (replica == nullptr || waiter.expires <= context_.driver.now()) {
    waiters_.erase(found);
    return;
  }
  for (int tries = 0; tries < 2 && !waiter.is_granted; ++tries) {
    const std::optional<mvcc::Answer> served = replica->propose(waiter.question);
    if (!served) return;
    const auto& answer = std::get<mvcc::Hold::Answer>(*served);
    waiter.is_granted = answer.outcome == mvcc::Hold::Outcome::held;
    if (waiter.is_granted) queue_->call(key);
    if (answer.outcome != mvcc::Hold::Outcome::changed) return;
    std::get<mvcc::Hold>(waiter.question.request).for_update = answer.committed;
  }
}

// A request tries to lock the key once before it waits in the queue. The request may be a retry
// whose transaction already holds the lock, and only executing the request shows who holds it.
Task<Reply> LockWaits::wait_one_round(Waiter& waiter) {
  AskRegion question = waiter.question;
  auto& asked = std::get<mvcc::Hold>(question.request);
  const Time end = context_.driver.now() + lock_wait_round(context_.config);
  const mvcc::WaitPlace& place = waiter.place;
  for (;;) {
    if (!place.is_first()) grant_to_first(asked.key);
    Replica* const replica = replicas_.find(question.group);
    if (replica == nullptr) co_return trouble_of(Trouble::Kind::unknown_region);
    AskRegion attempt = question;
    Reply reply = co_await replica->ask(std::move(attempt));
    const auto* const served = std::get_if<mvcc::Answer>(&reply);
    if (served == nullptr) co_return reply;
    const auto& answer = std::get<mvcc::Hold::Answer>(*served);
    // The key has a commit that is newer than `for_update`. Retry with `for_update` set to that
    // commit's timestamp, to lock the newly committed value.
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
  if (std::holds_alternative<mvcc::Heartbeat>(request)) return;
  const auto* const release = std::get_if<mvcc::Release>(&request);
  for (const std::string& key : mvcc::keys_of(request)) {
    if (release != nullptr) waiters_.erase({key, release->start});
    if (std::holds_alternative<mvcc::Prewrite>(request))
      grant_to_first(key);
    else
      queue_->call(key);
  }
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
