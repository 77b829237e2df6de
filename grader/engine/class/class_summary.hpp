// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Writes the summary that the command `class` prints when it has finished.
//
// Interface: class_summary(report, folder) says what has changed, where the files are, what does
// not count, and finally what the teacher has to do next.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/outputs.hpp>

namespace grader {

struct RunReport {
  const ClassResults& results;
  const ClassOutputs& outputs;
  std::string platform;
  std::vector<std::string> notes;  // about this run
  std::size_t lines_told = 0;      // as in ClassSettings, as is the next
  std::size_t lines_at_worksheet = 0;
  bool has_fresh_roster = false;  // not the one of an earlier run
};

std::string class_summary(const RunReport& report, const std::filesystem::path& folder);

}  // namespace grader
