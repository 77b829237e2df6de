// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Cancels a run whose result is no longer wanted.
//
// Interface: while an Interruption lives, its own thread calls `what_to_stop` fifty times a second.
// Once that returns anything but Stop::nothing, running tests are killed, and supervise(),
// run_on_workers() and a waiting FileLock throw Interrupted. A running compiler is killed only if
// the returned level is at least the compiler's Command::stopped_with (os.hpp). Its run_process()
// then throws Interrupted too.
// Thread rule: one Interruption at a time.
#pragma once

#include <grader/engine/os/os.hpp>

#include <functional>
#include <thread>

namespace grader::os {

struct Interrupted {};  // not a std::exception, so that no handler reports it as an error

class Interruption {
 public:
  explicit Interruption(const std::function<Stop()>& what_to_stop);

 private:
  std::jthread thread_;
};

bool is_interrupted(Stop at_least = Stop::outdated_work);

}  // namespace grader::os
