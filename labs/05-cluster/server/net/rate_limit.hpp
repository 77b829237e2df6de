// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// RateLimit: allows only a few events in each minute. It keeps unknown callers from flooding a
// node's log.
//
// Interface:
//   RateLimit limit(10);
//   limit.admits(now)      returns true iff fewer than 10 have passed in the current minute
// Thread rule: one thread.
#pragma once

#include <chrono>
#include <cstddef>

namespace patina::access {

class RateLimit {
 public:
  explicit RateLimit(std::size_t per_minute) : per_minute_(per_minute) {}

  template <class TimePoint>
  bool admits(TimePoint now) {
    if (count_ == 0 || now.time_since_epoch() >= minute_end_) {
      minute_end_ = now.time_since_epoch() + std::chrono::minutes(1);
      count_ = 0;
    }
    return ++count_ <= per_minute_;
  }

 private:
  std::size_t per_minute_;
  std::size_t count_ = 0;
  std::chrono::nanoseconds minute_end_{0};
};

}  // namespace patina::access
