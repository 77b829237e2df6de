// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/hold_desk.hpp>

#include <patina/mvcc/deadlocks.hpp>
#include <patina/mvcc/status.hpp>
#include <patina/mvcc/wait_queue.hpp>

namespace patina::mvcc {

struct HoldDesk::Waits {
  WaitQueue line;
  Deadlocks deadlocks;
};

HoldDesk::HoldDesk() : waits_(std::make_unique<Waits>()) {}
HoldDesk::~HoldDesk() = default;

Task<> HoldDesk::serve(std::shared_ptr<HoldRoom> room, Hold asked, OneshotSender<Served> sender) {
  const auto name = std::pair(asked.start, asked.key);
  callers_[name].push_back(std::move(sender));
  if (callers_[name].size() > 1) co_return;
  const Served served = co_await wait_for(*room, std::move(asked));
  auto callers = std::move(callers_.extract(name).mapped());
  for (OneshotSender<Served>& caller : callers)
    static_cast<void>(std::move(caller).send(Served(served)));
}

void HoldDesk::call(const std::vector<std::string>& keys) {
  if (waits_->line.is_empty()) return;
  for (const std::string& key : keys) waits_->line.call(key);
}

Task<HoldDesk::Served> HoldDesk::wait_for(HoldRoom& room, Hold asked) {
  const WaitPlace place = waits_->line.enter(asked.key, asked.start);
  for (bool has_waited = false;; has_waited = true) {
    const std::optional<Lock> lock = room.lock_now(asked.key);
    if (lock ? lock->start == asked.start : place.is_first()) {
      if (has_waited) asked.for_update = room.now();
      Request request = asked;
      Served served = co_await room.run(std::move(request));
      const std::optional<Hold::Outcome> outcome = outcome_of(served);
      if (outcome == Hold::Outcome::held) waits_->deadlocks.pass_on(asked.key, asked.start);
      const bool is_overtaken =
          outcome == Hold::Outcome::blocked || (has_waited && outcome == Hold::Outcome::changed);
      if (!is_overtaken) co_return served;
      continue;
    }
    const Timestamp now = room.now();
    if (lock) waits_->deadlocks.pass_on(asked.key, lock->start);
    if (lock && is_expired(*lock, now)) co_return blocked_by({asked.key, *lock});
    const Timestamp holder = lock ? lock->start : *waits_->line.first(asked.key);
    Hold::Answer answer{Hold::Outcome::deadlock, {}, {}, {}, {}};
    answer.cycle = waits_->deadlocks.wait({asked.start, holder, asked.key});
    if (!answer.cycle.empty()) co_return Answer(std::move(answer));
    const std::chrono::milliseconds left = lock ? time_left(*lock, now) : ask_again;
    static_cast<void>(co_await timeout(left, place.turn()));
    waits_->deadlocks.stop(asked.start, asked.key);
    if (has_no_caller(asked)) co_return unexpected(Unreachable{"nobody waits for the answer"});
  }
}

std::optional<Hold::Outcome> HoldDesk::outcome_of(const Served& served) {
  if (!served.has_value()) return std::nullopt;
  return std::get<Hold::Answer>(*served).outcome;
}

HoldDesk::Served HoldDesk::blocked_by(Blocker blocker) {
  return Answer(Hold::Answer{Hold::Outcome::blocked, {}, std::move(blocker), {}, {}});
}

std::chrono::milliseconds HoldDesk::time_left(const Lock& lock, Timestamp now) {
  const std::uint64_t age = milliseconds_of(now) - milliseconds_of(lock.start);
  return std::min(std::chrono::milliseconds(lock.ttl_ms - std::min(age, lock.ttl_ms) + 1),
                  ask_again);
}

bool HoldDesk::has_no_caller(const Hold& asked) const {
  const auto& callers = callers_.at({asked.start, asked.key});
  return std::all_of(callers.begin(), callers.end(),
                     [](const OneshotSender<Served>& caller) { return caller.is_closed(); });
}

}  // namespace patina::mvcc
