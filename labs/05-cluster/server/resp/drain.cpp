// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/drain.hpp>

#include <patina/async/patience.hpp>

#include <algorithm>

namespace patina::resp {

Drain::Member::Member(std::shared_ptr<Drain> drain, std::function<bool()> is_settled)
    : drain_(std::move(drain)),
      place_(drain_->members_.insert(drain_->members_.end(), this)),
      is_settled_(std::move(is_settled)) {}

Drain::Member::~Member() { drain_->members_.erase(place_); }

Poll<Drain::Replies> Drain::Member::Guarded::poll(Context& context) {
  if (Poll<Replies> replies = step.poll(context)) return replies;
  if (member->drain_->has_given_up_) return Replies();
  member->waker_ = context.waker().clone();
  return Pending{};
}

Task<void> Drain::run() {
  const auto owes = [](const Member* each) { return each->is_busy || !each->is_settled_(); };
  const Time began = co_await time_now();
  while (std::ranges::any_of(members_, owes)) {
    const Time now = co_await time_now();
    if (now >= began + time_to_read) break;
    if (now >= began + time_to_run && !std::exchange(has_given_up_, true))
      for (Member* const each : members_) std::exchange(each->waker_, {}).wake();
    co_await sleep_for(std::chrono::milliseconds(10));
  }
}

}  // namespace patina::resp
