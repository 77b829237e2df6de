// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Assesses the stored uploads of a class, and caches what it finds in records/cache.
//
// Interface:
//   ClassJudge judge(plan, store, records, dropped, judge_one)
//   judge.scale()                  what the tests and the written parts are worth
//   judge.assess(stamp, is_judged) the assessment. Without `is_judged` it may lack the verdicts
//   judge.forget(stamps)           so that the files of these uploads are judged anew
//   graded_lab(course, request, assignment)
//
// There are two caches. Verdicts are kept by the content of the judged files, so the same files are
// judged once, whoever hands them in. They hold as long as their dependencies (dependencies.hpp)
// do. An assessment is made from verdicts, and holds only while nothing about the course, the
// options or the grader changes. A fault of the grader is not cached: it is tried again next time.
// Thread rule: as judge(); one writer per folder.
#pragma once

#include <grader/engine/class/assessment.hpp>
#include <grader/engine/class/judgement.hpp>
#include <grader/engine/class/reference_check.hpp>
#include <grader/engine/class/upload_store.hpp>

namespace grader {

struct ClassPlan {
  const Course& course;
  Request request;
  const Assignment* assignment = nullptr;  // null if labs or tasks are graded
  std::string encoding;                    // of learners' file names and answers that are not UTF-8
  JudgeOne judge_one;
};

class ClassJudge {
 public:
  ClassJudge(const ClassPlan& plan, const UploadStore& store, const std::filesystem::path& records,
             std::set<std::string> dropped);

  [[nodiscard]] const std::set<std::string>& dropped() const { return dropped_; }
  [[nodiscard]] Scale scale() const;
  const Assessment& assess(const std::string& stamp, bool is_judged);
  void forget(const std::set<std::string>& stamps);
  // The uploads for which this object has run tests, or has found the verdicts of the same files.
  [[nodiscard]] const std::set<std::string>& newly_judged() const { return newly_judged_; }

 private:
  [[nodiscard]] std::string course_digest() const;
  [[nodiscard]] std::filesystem::path cache_of(const std::string& stamp) const;
  Assessment assess_anew(const StoredUpload& upload, bool is_judged, bool was_judged);
  Judgement judgement_of(const Submission& submission, const std::string& stamp, bool was_judged);

  const ClassPlan& plan_;
  const UploadStore& store_;
  const std::filesystem::path records_;
  const std::set<std::string> dropped_;
  const Course counted_;   // without the tests that do not count
  const Course reported_;  // with the withheld hints
  const Fingerprints asked_;
  std::vector<std::string> parts_;
  std::string own_version_;  // of the public tests
  std::string digest_;
  ReferenceCheck reference_;
  std::map<std::string, Assessment> assessments_;  // by stamp
  std::set<std::string> newly_judged_;
};

// The lab of these tests. For an assignment, or tests of several labs, one without a folder that
// has their tasks: results are kept under its id.
Lab graded_lab(const Course& course, const Request& request, const Assignment* assignment);

}  // namespace grader
