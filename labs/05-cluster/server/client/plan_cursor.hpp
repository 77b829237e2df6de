// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PlanCursor: tracks how far a coprocessor request has got as it goes from region to region.
//
// It has the interface and the contract of PlanPages (task 5f), and forwards each call. This header
// does not include the task, so that an edit in 5f does not recompile the client.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/questions.hpp>

#include <memory>
#include <string>
#include <vector>

namespace patina::cluster {

class PlanPages;

class PlanCursor {
 public:
  PlanCursor(Plan plan, KeyRange keys, mvcc::Timestamp at);
  ~PlanCursor();

  bool is_done() const;
  const std::string& next() const;
  AskPlan question(const Region& region) const;
  void take(const AskPlan& asked, PlanPage page);
  std::vector<Row> result() const;

 private:
  std::unique_ptr<PlanPages> pages_;
};

}  // namespace patina::cluster
