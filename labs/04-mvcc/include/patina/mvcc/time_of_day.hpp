// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The time of day, and timestamps that are made of it in one process.
//
// Interface:
//   TimeOfDay               milliseconds since 1970; it may jump, also back
//   SystemTimeOfDay         that of the machine
//   DriverTimeOfDay         for tests: goes with a Driver's clock, and jumps when told to
//   LocalTimestamps         next() gives timestamps: even, and each above all before. highest() is
//                           at or above all that an earlier run of the program has given, if the
//                           time of day has gone on since
//   newest_in(view)         the highest timestamp in an engine's rows
//   recover(engine)         what a store must know of an engine's rows before it serves
//
// Lab 05 has another source of timestamps, for many nodes.
// Thread rule: one thread.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>
#include <patina/mvcc/safepoint.hpp>
#include <patina/mvcc/timestamp.hpp>
#include <patina/storage/engine.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>

namespace patina::mvcc {

class TimeOfDay {
 public:
  virtual ~TimeOfDay() = default;
  virtual std::uint64_t milliseconds() = 0;
};

class SystemTimeOfDay final : public TimeOfDay {
 public:
  std::uint64_t milliseconds() override {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    return static_cast<std::uint64_t>(std::chrono::floor<std::chrono::milliseconds>(now).count());
  }
};

class DriverTimeOfDay final : public TimeOfDay {
 public:
  explicit DriverTimeOfDay(Driver& driver) : driver_(driver) {}
  std::uint64_t milliseconds() override;
  void jump(std::chrono::milliseconds by) { ahead_ += by; }

 private:
  Driver& driver_;
  std::chrono::milliseconds ahead_ = std::chrono::hours(1);
};

class LocalTimestamps {
 public:
  // Every timestamp that it gives is above `last`.
  explicit LocalTimestamps(TimeOfDay& time, Timestamp last = {})
      : time_(time), last_(last.value() / 2 * 2) {}

  Timestamp next() { return last_ = std::max(last_ + 2, make_timestamp(time_.milliseconds())); }
  Timestamp highest() const { return std::max(last_, make_timestamp(time_.milliseconds())); }

 private:
  TimeOfDay& time_;
  Timestamp last_;
};

// For a program that opens a file: while it was closed the time of day may have jumped back. Reads
// every record's key once.
Timestamp newest_in(const storage::View& view);

struct Recovered {
  Timestamp newest;
  Timestamp safepoint;
  std::optional<storage::EngineError> failure;  // then both may be too low, and no store may serve
};
Recovered recover(const storage::Engine& engine);

}  // namespace patina::mvcc
