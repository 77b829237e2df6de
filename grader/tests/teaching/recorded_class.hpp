// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A class of learners with made-up verdicts, so that a run of `class` compiles nothing.
//
// Interface:
//   RecordedClass room;  room.term      the uploads, points and tests, for a test to change
//   room.run(options)                   one run; returns what it has printed and published
//   room.read(file), room.write(file)   decisions.csv or a copy of it, as a person edits it
//
// The assignment has one task and two written parts. An upload's code is represented by a number,
// and the code with number 0 does not build.
// Thread rule: not thread-safe; use each object from one thread.
#pragma once

#include <grader/engine/class/class_summary.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <array>

namespace grader::recorded {

constexpr std::size_t learner_count = 2;

struct Work {
  int code = 1;
  int answer = 0;
  bool is_late = false;
};

struct Term {
  std::array<std::optional<Work>, learner_count> uploads = {Work{0, 0, false}, std::nullopt};
  int task_points = 30;
  std::array<int, 2> written_points = {10, 10};
  bool is_strict = false;  // if true, the tests deduct a point
};

struct Run {
  std::string summary;
  ClassRows rows;
  std::map<std::string, std::string> files;  // every file in the results folder after the run
};

inline std::string name_of(std::size_t learner) { return "learner" + std::to_string(learner); }
inline std::string key_of(std::size_t learner) { return key_of_entry(name_of(learner)); }

class RecordedClass {
 public:
  explicit RecordedClass(Course course) : course_(std::move(course)) {}

  Run run(TermOptions options) {
    Assignment assignment;
    assignment.name = options.what = course_.labs.front().id;
    assignment.written = {{"why.md", term.written_points[0], "why"},
                          {"how.md", term.written_points[1], "how"}};
    course_.syllabus.assignments = {assignment};
    std::vector<HandedIn> submissions;
    for (std::size_t learner = 0; learner < learner_count; ++learner) {
      if (!term.uploads[learner]) continue;
      submissions.emplace_back().name = name_of(learner);
      submissions.back().id = std::to_string(learner);
      submissions.back().is_late = term.uploads[learner]->is_late;
    }
    ClassFolder results(path(""), course_, course_.labs.front(), options, submissions);
    std::vector<JudgedHandedIn> judged;
    for (const HandedIn& one : results.submissions()) judged.push_back(verdicts_of(one));
    const ClassOutcome outcome = results.publish_results(judged);
    Run run{class_summary(outcome, ""), outcome.ledger.rows, {}};
    for (const auto& file : files_under(path(""))) run.files[file.string()] = read_text(file);
    return run;
  }

  [[nodiscard]] std::filesystem::path path(const std::string& file) const { return folder_ / file; }
  [[nodiscard]] CsvTable read(const std::string& file) const {
    return read_csv(folder_.read(file));
  }
  void write(const std::string& file, const CsvTable& table) const {
    folder_.write(file, csv_of(table));
  }

  Term term;

 private:
  // Makes up the verdicts of a submission. After the decision `keep`, the submission points to the
  // stored earlier code. That folder is named after the code's fingerprint, which here is its
  // number.
  [[nodiscard]] JudgedHandedIn verdicts_of(const HandedIn& one) const {
    Work work = *term.uploads.at(std::stoul(one.id));
    if (!one.uploads.empty()) work.code = std::stoi(one.uploads.front().path.filename().string());
    JudgedHandedIn judged{one, {}};
    judged.judgement.submission = std::to_string(work.code);
    judged.files["box.hpp"] = judged.judgement.submission;
    judged.written.push_back({"why.md", "text", std::to_string(work.answer), "So.", "", ""});
    judged.judgement.run.mode = "judge";
    LabResult& lab = judged.judgement.run.labs.emplace_back();
    TaskResult& task = lab.tasks.emplace_back();
    TestResult& test = task.tests.emplace_back();
    lab.id = "01";
    task.id = test.task = "1a";
    test.id = "1a.01";
    test.verdict = work.code == 0 ? Verdict::build : Verdict::pass;
    const int lost = (work.code == 1 ? 5 : 0) + (term.is_strict ? 1 : 0);
    lab.score = task.score = Points(work.code == 0 ? 0 : term.task_points - lost);
    lab.max = task.max = Points(term.task_points);
    return judged;
  }

  Course course_;
  TempFolder folder_;
};

}  // namespace grader::recorded
