// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "suppress.hpp"

#include <algorithm>
#include <cctype>

#include "places.hpp"
#include "trace.hpp"

namespace testkit::explore {
namespace {

// A line number must match in full: the pattern "queue.hpp:31" does not match "queue.hpp:317".
bool matches(std::string_view place, std::string_view pattern) {
  if (pattern.empty()) return false;
  const bool has_line = pattern.find(':') != std::string_view::npos &&
                        std::isdigit(static_cast<unsigned char>(pattern.back())) != 0;
  return has_line ? place.ends_with(pattern) : place.find(pattern) != std::string_view::npos;
}

bool is_suppressed(const std::vector<std::string>& frames) {
  // This race is in libstdc++ itself: it reads the pointer of an atomic<shared_ptr> under a lock,
  // and then unlocks with relaxed order.
  if (!frames.empty() && matches(frames.front(), "/bits/shared_ptr_atomic.h")) return true;
  const auto place = std::find_if_not(frames.begin(), frames.end(), is_in_std);
  const std::vector<std::string>& patterns = world.options.accepted_races;
  const auto is_named = [&](const std::string& pattern) { return matches(*place, pattern); };
  if (place == frames.end() || std::none_of(patterns.begin(), patterns.end(), is_named))
    return false;
  note_gap(Gap::accepted_race);
  return true;
}

}  // namespace

bool accept_race(const Program& program, Finding finding) {
  if (finding.failure.kind != Kind::race || world.race_sites[0] == 0) return false;
  if (!follow(program, finding, true) || world.race_sites[0] == 0) return false;
  std::vector<std::string> callers;
  for (const std::uint32_t event : finding.failure.events)
    callers.push_back(event == 0 ? std::string() : event_at(event).callers);
  const std::vector<std::vector<std::string>> frames = frames_of(callers);
  const std::size_t before = world.accepted_sites.size();
  for (std::size_t i = 0; i < frames.size(); ++i)
    if (is_suppressed(frames[i])) world.accepted_sites.push_back(world.race_sites[i]);
  if (world.accepted_sites.size() == before) return false;
  world.misused_bytes.clear();
  return true;
}

}  // namespace testkit::explore
