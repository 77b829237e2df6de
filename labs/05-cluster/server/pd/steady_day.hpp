// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SteadyDay: a time of day that only goes forward, as fast as time passes. Timestamps are made of
// it.
//
// It starts at the system clock's time, and goes on with the driver's time. If somebody sets the
// system clock while a node runs, nothing changes here. Otherwise a jump ahead would make locks
// look dead, and a jump back would keep them alive. drift_ms() says how far the system clock is
// ahead now, for the log and for status.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/mvcc/time_of_day.hpp>

#include <chrono>
#include <cstdint>

namespace patina::cluster {

class SteadyDay {
 public:
  SteadyDay(mvcc::TimeOfDay& clock, Driver& driver)
      : clock_(clock), driver_(driver), day_ms_(clock.milliseconds()), began_(driver.now()) {}

  std::uint64_t milliseconds() const {
    const auto passed =
        std::chrono::duration_cast<std::chrono::milliseconds>(driver_.now() - began_);
    return day_ms_ + static_cast<std::uint64_t>(passed.count());
  }
  std::int64_t drift_ms() const {
    return static_cast<std::int64_t>(clock_.milliseconds() - milliseconds());
  }

 private:
  mvcc::TimeOfDay& clock_;
  Driver& driver_;
  std::uint64_t day_ms_;
  Time began_;
};

}  // namespace patina::cluster
