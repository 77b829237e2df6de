// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Ends a run whose result nobody wants any more.
//
// Interface: while an Interruption lives, it asks `what_to_stop` fifty times a second, on a thread
// of its own. After any answer but `nothing`, running tests are ended, and supervise(),
// run_on_workers() and a waiting FileLock throw Interrupted. A compiler is ended too if the answer
// includes it (Command::stopped_with), and run_process() then throws.
// Thread rule: one Interruption at a time.
#pragma once

#include <grader/engine/os/os.hpp>

#include <functional>
#include <thread>

namespace grader::os {

struct Interrupted {};  // no std::exception: nobody is to report it as a fault

class Interruption {
 public:
  explicit Interruption(const std::function<Stop()>& what_to_stop);

 private:
  std::jthread thread_;
};

bool is_interrupted(Stop at_least = Stop::outdated_work);

}  // namespace grader::os
