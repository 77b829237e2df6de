// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/async/offload.hpp>

namespace patina {

void InTurn::start(std::function<void()> work, std::function<void()> then) {
  waiting_.push_back({std::move(work), std::move(then)});
}

void InTurn::run_one() {
  const Job job = std::move(waiting_.front());
  waiting_.pop_front();
  job.work();
  job.then();
}

void InTurn::run() {
  while (!waiting_.empty()) run_one();
}

}  // namespace patina
