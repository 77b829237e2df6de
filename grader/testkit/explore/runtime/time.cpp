// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "time.hpp"

#include <sys/time.h>
#include <unistd.h>

#include <algorithm>

using namespace testkit::explore;

namespace {

constexpr std::int64_t billion = 1'000'000'000;
constexpr std::int64_t calendar_start_s = 1'704'067'200;  // 1 January 2024, as Unix time
// A longer time span, in seconds, counts as infinite. The sum of two spans of this length still
// fits in Nanoseconds.
constexpr std::int64_t span_s_max = 4 * billion;

std::int64_t readings = 0;
std::uint32_t readings_execution = 0;

std::int64_t start_s_of(clockid_t clock) {
  const bool is_calendar =
      clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  return is_calendar ? calendar_start_s : 0;
}

Nanoseconds after(Nanoseconds start, std::int64_t seconds, std::int64_t nanoseconds) {
  if (seconds > span_s_max || start.count() / billion > span_s_max) return Nanoseconds::max();
  return seconds < 0 ? start : start + Nanoseconds(seconds * billion + nanoseconds);
}

// Each reading advances the clock more than the previous one did, so a loop that polls the clock
// ends soon.
timespec read_clock(clockid_t clock) {
  if (std::exchange(readings_execution, world.epoch) != world.epoch) readings = 0;
  readings = std::min<std::int64_t>(readings + 1, 100'000);
  if (world.now.count() / billion <= span_s_max) world.now += Nanoseconds(readings * readings);
  return {start_s_of(clock) + world.now.count() / billion, world.now.count() % billion};
}

int sleep_at(const void* caller, Nanoseconds deadline) {
  note_caller(caller);
  sleep_until(deadline, Where());
  return 0;
}

}  // namespace

Nanoseconds testkit::explore::deadline_at(clockid_t clock, const timespec& time) {
  return after(Nanoseconds(0), std::max<std::int64_t>(time.tv_sec, -1) - start_s_of(clock),
               time.tv_nsec);
}

Nanoseconds testkit::explore::deadline_in(const timespec& span) {
  return after(world.now, span.tv_sec, span.tv_nsec);
}

extern "C" {

int clock_gettime(clockid_t clock, timespec* time) noexcept {
  if (!is_watched()) return PATINA_NEXT(clock_gettime)(clock, time);
  *time = read_clock(clock);
  return 0;
}

int gettimeofday(timeval* time, void* zone) noexcept {
  if (!is_watched()) return PATINA_NEXT(gettimeofday)(time, zone);
  const timespec read = read_clock(CLOCK_REALTIME);
  *time = {read.tv_sec, read.tv_nsec / 1000};
  return 0;
}

time_t time(time_t* result) noexcept {
  if (!is_watched()) return PATINA_NEXT(time)(result);
  const time_t seconds = read_clock(CLOCK_REALTIME).tv_sec;
  return result != nullptr ? *result = seconds : seconds;
}

int nanosleep(const timespec* span, timespec* rest) {
  if (!is_watched()) return PATINA_NEXT(nanosleep)(span, rest);
  return sleep_at(PATINA_CALLER, deadline_in(*span));
}

int clock_nanosleep(clockid_t clock, int flags, const timespec* time, timespec* rest) {
  if (!is_watched()) return PATINA_NEXT(clock_nanosleep)(clock, flags, time, rest);
  const bool is_absolute = (flags & TIMER_ABSTIME) != 0;
  return sleep_at(PATINA_CALLER, is_absolute ? deadline_at(clock, *time) : deadline_in(*time));
}

int usleep(useconds_t microseconds) {
  if (!is_watched()) return PATINA_NEXT(usleep)(microseconds);
  return sleep_at(PATINA_CALLER, deadline_in({0, std::int64_t{microseconds} * 1000}));
}

unsigned sleep(unsigned seconds) {
  if (!is_watched()) return PATINA_NEXT(sleep)(seconds);
  sleep_at(PATINA_CALLER, deadline_in({seconds, 0}));
  return 0;
}

}  // extern "C"
