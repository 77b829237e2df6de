// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the course makes of one upload: the points of its tests, its report and its written answer.
// Teachers' entries play no part, except for dropped tests.
//
// Interface:
//   add_verdicts(course, run, dropped, assessment)   fills in what a scored run has found
//   note_other_tests(course, stamps, run)            the tasks that lose points on public tests
//                                                    that the learner has not seen
//   answer_digests(files, parts)                     identifies the answer to each part
//   stored_form(assessment), read_assessment(file)   none if the file is missing or damaged
//
// Thread rule: pure, except for read_assessment().
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/class/hundredths.hpp>
#include <grader/engine/submission/written_file.hpp>

#include <set>

namespace grader {

struct TaskScore {
  std::string id;
  Hundredths score;
  Hundredths max;
  bool was_run = true;  // false if it did not build, or was refused
};

// A stand-in stores one for good, so fields may be added but not changed.
struct Assessment {
  std::string course;                // a digest of all that it depends on besides the upload
  std::string fingerprint;           // of the judged files, as fingerprint_of() gives it
  std::string verdicts;              // the name of its file among the cached verdicts
  std::vector<WrittenFile> files;    // the written answer, and what was not used
  std::vector<std::string> answers;  // answer_digests()
  bool has_version = true;           // is it known with which public tests it was packed?

  bool is_judged = false;            // if not, the rest is empty
  std::optional<Hundredths> tested;  // none if the grader failed
  Hundredths bonus;
  std::vector<TaskScore> tasks;
  std::string review;                      // a word of attention_of(), or empty
  std::set<std::string> with_other_tests;  // tasks
  std::set<std::string> broken_rules;
  std::string note;             // for the teacher: what is unusual
  std::string findings;         // the learner's report, without its heading
  std::string hidden_failures;  // for the teacher alone
};

// The versions of the public tests (submission/stamp.hpp).
struct TestVersions {
  std::string packed;  // by the learner's `submit`
  std::string own;
};

void add_verdicts(const Course& course, const RunResult& run, const std::set<std::string>& dropped,
                  Assessment& assessment);
std::set<std::string> note_other_tests(const Course& course, const TestVersions& versions,
                                       RunResult& run);
std::vector<std::string> answer_digests(const std::vector<WrittenFile>& files,
                                        const std::vector<std::string>& parts);

std::string stored_form(const Assessment& assessment);
std::optional<Assessment> read_assessment(const std::filesystem::path& file);

}  // namespace grader
