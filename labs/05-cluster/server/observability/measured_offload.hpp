// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// MeasuredOffload: an Offload that measures how long the work takes that another one does.
//
//   MeasuredOffload syncs(threads);      threads is the Offload that does the work
//   syncs.times()                        a histogram, without the time that work waited
//
// A slow disk shows here and nowhere else: the processor has nothing to do meanwhile, so a flame
// graph is empty. Lifetime: the other Offload ends first; what it drops then is not counted.
// Thread rule: as Offload says.
#pragma once

#include <patina/async/offload.hpp>
#include <server/observability/histogram.hpp>

#include <functional>

namespace patina::seeing {

class MeasuredOffload final : public Offload {
 public:
  explicit MeasuredOffload(Offload& worker) : worker_(worker) {}

  void start(std::function<void()> work, std::function<void()> then) override;

  void look() override { worker_.look(); }

  const Histogram& times() const { return times_; }

 private:
  Offload& worker_;
  Histogram times_;
};

}  // namespace patina::seeing
