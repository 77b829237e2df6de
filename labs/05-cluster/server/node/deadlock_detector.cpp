// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/deadlock_detector.hpp>

#include <patina/mvcc/deadlocks.hpp>
#include <server/node/lock_waits.hpp>

#include <utility>

namespace patina::cluster {

DeadlockDetector::DeadlockDetector(const StoreContext& context, GroupDoor& pd)
    : context_(context), pd_(pd), graph_(std::make_unique<mvcc::Deadlocks>()) {}

DeadlockDetector::~DeadlockDetector() = default;

Reply DeadlockDetector::answer(const ReportWait& report) {
  if (!pd_.leads()) return pd_.why_not();
  const Time now = context_.driver.now();
  std::erase_if(edges_, [&](const auto& each) {
    const bool is_over = each.first == report.wait.waiter || each.second.until <= now;
    if (is_over) graph_->stop(each.first, each.second.key);
    return is_over;
  });
  mvcc::Hold::Answer answer{mvcc::Hold::Outcome::deadlock, {}, {}, {}, graph_->wait(report.wait)};
  if (!answer.cycle.empty()) return mvcc::Answer(std::move(answer));
  edges_[report.wait.waiter] = {report.wait.key, now + 2 * lock_wait_round(context_.config)};
  return Noted{};
}

}  // namespace patina::cluster
