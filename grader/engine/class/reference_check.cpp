// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/reference_check.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/told.hpp>

#include <fmt/format.h>

namespace grader {
namespace {

// Removes the sentence that tells a learner to check their last edit: it makes no sense for the
// reference.
std::string without_learners_advice(const std::string& message) {
  const std::string& advice = sentence("cause.unknown");
  return without_margins(message.substr(0, message.find(advice.substr(0, advice.find('{')))));
}

}  // namespace

ReferenceCheck::ReferenceCheck(const Course& course, const Request& request, Fingerprints tasks,
                               const std::filesystem::path& cache, JudgeOne judge_one)
    : course_(course),
      request_(request),
      file_(cache / "reference.txt"),
      judge_one_(std::move(judge_one)),
      tasks_(std::move(tasks)),
      passed_(std::filesystem::exists(file_) ? read_text(file_) : "") {}

std::string ReferenceCheck::line_for(const TestResult& test) const {
  return test.id + " " + tasks_.at(test.task) + "\n";
}

void ReferenceCheck::confirm(const RunResult& run) {
  std::set<std::string> doubted;  // ids of tests, and of their tasks
  for (const TestResult* test : tests_of(run))
    if (is_red(test->verdict) && test->verdict != Verdict::refused &&
        !has(passed_, line_for(*test)))
      doubted.insert({test->id, test->task});
  if (doubted.empty()) return;
  if (!has_solutions(course_, course_.lab_of(course_.task_of(*request_.tests.front())))) return;
  Request request = request_;
  std::erase_if(request.tests, [&](const Test* test) { return !doubted.contains(test->task); });
  std::vector<Upload> solutions;
  for (const Test* test : request.tests) {
    const std::string& folder = course_.lab_of(course_.task_of(*test)).folder;
    if (solutions.empty() || solutions.back().name != folder)
      solutions.push_back({folder, course_.root / "solutions" / folder});
  }
  const RunResult reference =
      judge_one_(request, take_submission(course_, request.tests, solutions));
  for (const TestResult* test : tests_of(reference)) {
    if (test->verdict == Verdict::pass) {
      passed_ += line_for(*test);
    } else if (doubted.contains(test->id)) {
      Failure failure = test->failure.value_or(Failure());
      for (const PrivateTest& added : course_.syllabus.tests)
        if (failure.file == added.place) failure.file = added.file;
      const std::string place =
          failure.file.empty() ? "" : fmt::format("{}:{}: ", failure.file, failure.line);
      std::string message = say("class.faulty-test", test->id,
                                one_line(place + without_learners_advice(test->message)));
      if (test->verdict != Verdict::build) message += " " + say("class.faulty-test-drop", test->id);
      throw FaultyTest(message);
    }
  }
  write_text(file_, passed_);
}

}  // namespace grader
