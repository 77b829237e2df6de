// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The log and the metrics of one node in task 5k. Both survive its restarts.
//
// Use them freely: no test checks them, and they do not change what happens in a run.
// Thread rule: the executor's thread.
#pragma once

#include <string>

namespace patina::oncall {

class Telemetry {
 public:
  virtual ~Telemetry() = default;
  virtual void log(const std::string& line) = 0;
  virtual void count(const std::string& metric) = 0;  // adds 1
};

}  // namespace patina::oncall
