// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/time_left.hpp>
#include <grader/report/time_left.hpp>

#include <bit>
#include <cstdint>

namespace grader {

std::string time_left(std::chrono::seconds spent, std::size_t judged, std::size_t left) {
  using std::chrono::hours;
  using std::chrono::minutes;
  if (!std::has_single_bit(judged)) return "";
  const auto rest =
      time_at_same_pace(spent, static_cast<std::int64_t>(judged), static_cast<std::int64_t>(left));
  if (rest < minutes(2)) return "";
  if (rest < hours(2))
    return say("class.minutes-left", left, std::chrono::round<minutes>(rest).count());
  return say("class.hours-left", left, std::chrono::round<hours>(rest).count());
}

}  // namespace grader
