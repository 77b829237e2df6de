// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Profiler: looks a hundred times per second of processor time which functions this process is in.
//
// Interface:
//   Profiler profiler(offload)            finds the names of functions on the offload's thread
//   co_await profiler.take(seconds)       the profile of the next seconds; nothing: somebody else
//                                         is taking one
//
// It counts processor time, so a node that waits for its disk or for other nodes has an empty
// profile. All threads count. While nobody asks, it costs nothing.
// Thread rule: the executor's thread. A signal's handler notes the stacks (SIGPROF). To read one it
// asks the loader where functions lie, which is safe while nobody loads a library: this program
// loads none after its start.
#pragma once

#include <patina/async/offload.hpp>
#include <patina/seeing/profile.hpp>
#include <patina/task.hpp>

#include <chrono>
#include <optional>

namespace patina::app {

class Profiler {
 public:
  explicit Profiler(Offload& offload) : offload_(offload) {}

  Task<std::optional<seeing::Profile>> take(std::chrono::seconds time);

 private:
  Offload& offload_;
  bool is_taking_ = false;
};

}  // namespace patina::app
