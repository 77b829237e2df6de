// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Formats labels and their values as two columns, with one pair per row. A long value wraps within
// its column.
// Thread rule: one thread for each object.
#pragma once

#include <grader/report/terminal/layout.hpp>

#include <string>
#include <utility>
#include <vector>

namespace grader {

class LabelledValues {
 public:
  void add(const std::string& label, const std::string& value);  // leaves out an empty value
  std::string text(const Paint& paint, std::size_t columns) const;
  std::vector<std::string> entries(const Paint& paint, std::size_t columns) const;  // one a pair

 private:
  std::vector<std::pair<std::string, std::string>> rows_;
};

}  // namespace grader
