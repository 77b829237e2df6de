// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/open_page.hpp>

namespace grader {

std::string open_page(std::string_view text) {
  std::string result;
  int fences = 0;  // of a solution's snippet, that are still to come
  for (const std::string& line : lines_of(text)) {
    if (line.starts_with("<!-- snippet: solutions/")) {
      fences = 2;
      result += say("handout.no-snippet") + "\n";
    } else if (fences > 0) {
      if (line.starts_with("```")) --fences;
    } else {
      result += line + "\n";
    }
  }
  return result;
}

}  // namespace grader
