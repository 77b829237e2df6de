// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/judge/run_before.hpp>
#include <grader/engine/run/records.hpp>
#include <grader/report/drawings/moment_words.hpp>

#include <algorithm>

namespace grader {

void tell_run_before_failure(const std::string& records, const std::string& test,
                             const std::filesystem::path& root, TestResult& result) {
  const std::size_t failure =
      std::min(records.find("\n{\"t\":\"fail\""), records.find("\n{\"t\":\"assert\""));
  if (failure == std::string::npos || !result.failure) return;
  Story story = parse_records(records.substr(0, failure + 1), test, root);
  if (story.moments.empty() || story.explored || !story.tampering.empty()) return;
  Moment found;
  found.step = story.moments.back().step + 1;
  found.at_us = story.moments.back().at_us;
  if (!story.timeline.empty()) found.at_us = std::max(found.at_us, story.timeline.back().at_us);
  // `steps` begins with one entry per moment. The rest are the test's steps after the simulation.
  for (std::size_t i = story.moments.size(); i < story.steps.size(); ++i) {
    story.steps[i].number = 0;
    Moment& heading = story.moments.emplace_back(found);
    heading.kind = "step";
    heading.words = story.steps[i].text;
  }
  found.kind = "found";
  found.words = result.message.substr(0, result.message.find('\n'));
  found.is_broken = true;
  story.steps.push_back({found.step, moment_line(found), 0});
  story.moments.push_back(found);
  result.moments = story.moments;
  result.timeline = story.timeline;
  result.options = story.drawn;
  result.steps = result.failure->steps = story.steps;
  result.failure->failing_step = found.step;
}

}  // namespace grader
