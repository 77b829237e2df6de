// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/observability/measured_offload.hpp>

#include <chrono>
#include <memory>
#include <utility>

namespace patina::seeing {

void MeasuredOffload::start(std::function<void()> work, std::function<void()> then) {
  const auto took = std::make_shared<Passed>();
  worker_.start(
      [took, work = std::move(work)] {
        const auto begun = std::chrono::steady_clock::now();
        work();
        *took = std::chrono::steady_clock::now() - begun;
      },
      [this, took, then = std::move(then)] {
        times_.add(*took);
        then();
      });
}

}  // namespace patina::seeing
