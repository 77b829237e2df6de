// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/page_steps.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>

#include <algorithm>

namespace grader {

PageSteps steps_on_page(const std::string& page, const std::vector<const Test*>& tests) {
  static const Pattern promise(R"(((?:\d[a-z]\.\d\d(?:,|,?\s+and|\s+to)?\s+)+)pass)");
  static const Pattern range(R"((\d[a-z]\.\d\d)(?:\s+to\s+(\d[a-z]\.\d\d))?)");
  std::string text = page;
  std::erase(text, '`');
  PageSteps steps;
  for (const Pattern::Found& sentence : promise.all(text)) {
    const std::size_t known = steps.of_test.size();
    for (const Pattern::Found& ids : range.all(sentence[1]))
      for (const Test* test : tests)
        if (ids[1] <= test->id && test->id <= std::max(ids[1], ids[2]))
          steps.of_test.try_emplace(test->id, steps.last);
    if (steps.of_test.size() > known) ++steps.last;
  }
  std::size_t named_ahead = steps.of_test.size();
  int step = 0;
  for (const Test* test : tests) {
    const auto [at, is_new] =
        steps.of_test.try_emplace(test->id, named_ahead > 0 ? step : steps.last);
    if (!is_new) --named_ahead;
    step = at->second;
  }
  return steps;
}

PageSteps read_page_steps(const Course& course, const Task& task) {
  const std::filesystem::path page = course.root / task.chapter;
  const bool is_there = std::filesystem::is_regular_file(page);
  return steps_on_page(is_there ? read_text(page) : "", course.tests_of(task));
}

}  // namespace grader
