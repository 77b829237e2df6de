// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/assessment.hpp>
#include <grader/engine/class/feedback.hpp>
#include <grader/engine/submission/stamp.hpp>
#include <grader/engine/submission/written_answers.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/receipt.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/told.hpp>

#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t note_bytes_max = 300;

bool was_not_run(const TestResult& test) {
  return test.verdict == Verdict::build || test.verdict == Verdict::refused;
}

// A refusal says more than a compiler, which may stumble over what was refused.
std::string first_obstacle(const std::vector<const TestResult*>& tests) {
  for (const Verdict verdict : {Verdict::grader_error, Verdict::refused, Verdict::build})
    for (const TestResult* test : tests)
      if (test->verdict == verdict) return cut_bytes(one_line(test->message), note_bytes_max);
  return "";
}

// The learner had no way to see this, and the fault may be the test's.
bool fails_only_hidden_build(const TaskResult& task) {
  bool is_unbuilt = false;
  for (const TestResult& test : task.tests) {
    if (test.visibility == Visibility::hidden)
      is_unbuilt |= test.verdict == Verdict::build;
    else if (test.verdict != Verdict::pass && test.verdict != Verdict::skipped)
      return false;
  }
  return is_unbuilt;
}

std::string file_name_of(const std::string& path) { return path.substr(path.rfind('/') + 1); }

// What a teacher would not expect. The learner's report has the whole receipt.
std::string note_on(const RunResult& run, const std::vector<TaskResult>& tasks) {
  std::vector<std::string> remarks = {first_obstacle(tests_of(run))};
  for (const std::string& note : run.receipt.notes)
    if (!has(remarks.front(), note) && !is_answer_note(note))
      remarks.push_back(cut_bytes(note, note_bytes_max));
  for (const TaskResult& task : tasks)
    if (fails_only_hidden_build(task)) remarks.push_back(say("class.hidden-build", task.id));
  for (const auto& [place, name] : run.receipt.taken)
    if (file_name_of(place) != file_name_of(name))
      remarks.push_back(say("class.taken-for", name, file_name_of(place)));
  for (const TaskResult& task : tasks)
    if (!task.own_base.empty())
      remarks.push_back(say("receipt.own-base", task.id, fmt::join(task.own_base, ", ")));
  std::vector<std::string> missing;
  for (const std::string& place : run.receipt.missing) missing.push_back(file_name_of(place));
  if (!missing.empty() && !run.receipt.taken.empty())
    remarks.push_back(say("class.missing", fmt::join(missing, ", ")));
  std::erase(remarks, "");
  for (std::string& remark : remarks)
    if (!remark.ends_with('.')) remark += '.';  // a compiler's words have no full stop
  return one_line(fmt::format("{}", fmt::join(remarks, " ")));
}

// Has the learner edited the task? An untouched starter gets no points from any version of the
// tests.
bool was_begun(const Course& course, const Task& task, const Receipt& receipt) {
  return std::ranges::any_of(task.files, [&](const std::string& file) {
    const std::string place = "labs/" + course.lab_of(task).folder + "/" + file;
    return std::ranges::count(receipt.missing, place) == 0 &&
           std::ranges::count(receipt.unchanged, place) == 0;
  });
}

}  // namespace

void add_verdicts(const Course& course, const RunResult& run, const std::set<std::string>& dropped,
                  Assessment& assessment) {
  LabResult all;  // an assignment may have tasks of several labs
  for (const LabResult& lab : run.labs) {
    all.score += lab.score;
    all.bonus += lab.bonus;
    all.tasks.insert(all.tasks.end(), lab.tasks.begin(), lab.tasks.end());
  }
  assessment.is_judged = true;
  assessment.note = note_on(run, all.tasks);
  assessment.findings = findings_of(course, run, dropped);
  for (const TestResult* test : tests_of(run)) {
    if (test->verdict == Verdict::grader_error) return;  // no score is better than a wrong one
    if (is_red(test->verdict) && !was_not_run(*test))
      assessment.broken_rules.insert(course.test(test->id)->rule);
  }
  assessment.review = attention_of(run);
  assessment.tested = Hundredths::of(all.score);
  assessment.bonus = Hundredths::of(all.bonus);
  for (const TaskResult& task : all.tasks)
    assessment.tasks.push_back({task.id, Hundredths::of(task.score), Hundredths::of(task.max),
                                std::ranges::none_of(task.tests, was_not_run)});
}

std::set<std::string> note_other_tests(const Course& course, const TestVersions& versions,
                                       RunResult& run) {
  const auto& [packed, own] = versions;
  std::set<std::string> tasks;
  for (const LabResult& lab : run.labs) {
    for (const TaskResult& task : lab.tasks) {
      if (task.score == task.max) continue;
      std::set<std::string> passed;
      for (const TestResult& test : task.tests)
        if (test.verdict == Verdict::pass) passed.insert(test.id);
      const std::vector<std::string> others = other_tests(packed, own, task.id, passed);
      if (is_newly_assigned(packed, own, task.id))
        run.receipt.notes.push_back(say("class.newly-assigned", task.id));
      else if (!others.empty() && was_begun(course, *course.task(task.id), run.receipt))
        run.receipt.notes.push_back(say("class.other-tests", task.id, version_in(packed),
                                        version_in(own), fmt::join(others, "; ")));
      else
        continue;
      tasks.insert(task.id);
    }
  }
  return tasks;
}

std::vector<std::string> answer_digests(const std::vector<WrittenFile>& files,
                                        const std::vector<std::string>& parts) {
  std::vector<std::string> digests;
  for (const std::string& part : parts) {
    std::set<std::string> checksums;
    for (const WrittenFile& file : files)
      if (is_answer_to(file, part, parts)) checksums.insert(file.checksum);
    Sha256 hash;
    for (const std::string& checksum : checksums) hash.add(checksum + "\n");
    digests.push_back(hash.hex());
  }
  return digests;
}

}  // namespace grader
