// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Captures the program's output while a run is recorded, so that a report can show the output
// between the events.
//
// Interface: while a PrintCatcher exists, stdout and stderr are redirected to it. take() returns
// the last few lines that were printed since the previous call, and take_all() all of those lines.
// Thread rule: one thread.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

namespace testkit::sim {

class PrintCatcher {
 public:
  PrintCatcher();
  ~PrintCatcher();
  PrintCatcher(const PrintCatcher&) = delete;
  PrintCatcher& operator=(const PrintCatcher&) = delete;

  std::vector<std::string> take();
  std::vector<std::string> take_all();

 private:
  std::vector<std::string> take_last(off_t bytes_max);

  int file_;
  int stdout_;
  int stderr_;
  off_t taken_bytes_ = 0;
};

}  // namespace testkit::sim
