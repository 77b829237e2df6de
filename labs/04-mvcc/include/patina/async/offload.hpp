// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Offload: work that would keep an executor's thread waiting, such as a sync, done elsewhere.
//
// Interface:
//   offload.start(work, then)   `work` runs away from the loop; when it is done, `then` runs on the
//                               executor's thread, and never within start()
//   offload.look()              runs each `then` whose work is done by now; a loop with much to do
//                               asks now and then, so that the next work begins sooner
//   InTurn                      for tests and small programs: both run when somebody calls run()
//
// On a machine `work` runs on a thread (thread_offload.hpp); in the simulator it is a later event.
// Contract: what is started first is done first; `work` touches nothing that the loop touches
// meanwhile; an Offload that is destroyed waits for the work that runs, and drops the rest.
// Thread rule: start() and `then` belong to the executor's thread.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <utility>

namespace patina {

class Offload {
 public:
  virtual ~Offload() = default;
  virtual void start(std::function<void()> work, std::function<void()> then) = 0;
  virtual void look() {}  // REQUIRES: not called by a `then`
};

class InTurn final : public Offload {
 public:
  void start(std::function<void()> work, std::function<void()> then) override;
  std::size_t size() const { return waiting_.size(); }
  // Does what was started first. REQUIRES: size() > 0
  void run_one();
  void run();

 private:
  struct Job {
    std::function<void()> work, then;
  };
  std::deque<Job> waiting_;
};

}  // namespace patina
