// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs the learner's PlanPages (5f) on random keys, regions and pages of results, and compares its
// behaviour with a model.
//
// Requests are lost and retried, regions change between any two calls, and a page may end at any
// key in the requested range. A solution may send a modified plan, such as one with a lower limit,
// and may stop earlier than the contract demands, as long as its result is right.
// Thread rule: the test has no other thread.
#pragma once

#include <patina/cluster/questions.hpp>
#include <testkit/cluster/plan_model.hpp>

#include <string>

namespace testkit::cluster {

// An interface to the learner's run() and PlanPages, so that editing them does not recompile the
// generator.
class PagesUnderTest {
 public:
  virtual PlanRows run(const patina::cluster::Plan& plan, const PlanRows& rows) const = 0;
  // Makes a new PlanPages, which the other functions then call.
  virtual void begin(const patina::cluster::Plan& plan, const patina::cluster::KeyRange& keys,
                     patina::mvcc::Timestamp at) = 0;
  virtual bool is_done() const = 0;
  virtual std::string next() const = 0;
  virtual patina::cluster::AskPlan question(const patina::cluster::Region& region) const = 0;
  virtual void take(const patina::cluster::AskPlan& asked, patina::cluster::PlanPage page) = 0;
  virtual PlanRows result() const = 0;

 protected:
  ~PagesUnderTest() = default;
};

void check_plan_pages(PagesUnderTest& pages);

}  // namespace testkit::cluster
