// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/os/interruption.hpp>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>

namespace grader::os {
namespace {

std::atomic<Stop> stopped{Stop::nothing};

void ask_until_stopped(const std::stop_token& stop, const std::function<Stop()>& what_to_stop) {
  std::mutex mutex;
  std::condition_variable_any wake;
  std::unique_lock lock(mutex);
  const auto is_stopped = [&] { return stop.stop_requested(); };
  while (!wake.wait_for(lock, stop, std::chrono::milliseconds(20), is_stopped))
    if (stopped != Stop::all_work) stopped = std::max(stopped.load(), what_to_stop());
  stopped = Stop::nothing;
}

}  // namespace

Interruption::Interruption(const std::function<Stop()>& what_to_stop)
    : thread_(ask_until_stopped, what_to_stop) {}

bool is_interrupted(Stop at_least) { return at_least != Stop::nothing && stopped >= at_least; }

}  // namespace grader::os
