// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/async/patience.hpp>
#include <patina/base/random.hpp>

namespace patina::mvcc {

Task<bool> Patience::pause(Milliseconds at_most) {
  const Time now = co_await time_now();
  if (!end_) end_ = now + limit_;
  if (now >= *end_) co_return false;
  const Milliseconds pause = std::min(next_, at_most);
  next_ = std::min(next_ * 2, pause_max);
  co_await sleep_for(pause);
  co_return true;
}

Task<bool> Patience::jittered_pause(std::uint64_t seed) {
  base::Random random(seed);
  return pause(Milliseconds(random.between(pause_min.count(), pause_max.count())));
}

}  // namespace patina::mvcc
