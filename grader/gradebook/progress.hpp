// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the learner has done so far, in .grader/progress.sqlite3.
//
// Interface:
//   record_run(root, run, files)     keeps the verdicts of a run of the learner's tree, and which
//                             code they are about (taken before the run); any other tree's run is
//                             ignored. Never throws: returns a sentence if it could not
//   LearnerProgress(root)            opens the file, makes it if need be
//     tests()                 by id: the last verdict on the code that is there now; otherwise the
//                             one on the code that was seen last; the best one; how many attempts
//     hints_taken, take_hint  rungs of a task's hints, 0 to 3
//     solutions_shown, record_solution
//     last_task, visit        where the learner was last
//     notice()                a sentence if the file is only read: it is of a newer version, or may
//                             not be written
//
// Invariants: keyed by the course's stable ids, which may be unknown to this version of the
// course: they are kept, and ignored. GRADER_ERROR and SKIPPED are no attempts and leave the last
// verdict as it was; BUILD and REFUSED replace the last verdict and are no attempts.
// Thread rule: one thread at a time; several processes may use one file.
#pragma once

#include <grader/course/starters/task_files.hpp>
#include <grader/gradebook/database.hpp>
#include <grader/report/result.hpp>

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace grader {

// Which code a verdict is about (course/starters/code_version.hpp). Up to 0.7.0, none was recorded.
enum class JudgedCode : std::uint8_t { unknown, current, other };

// What versions up to 0.7.0 recorded of a test that passed.
struct OlderPass {
  std::string files;  // the task's fingerprint_of(); empty if there is no such record
  std::int64_t at_s = 0;
};

struct TestProgress {
  Verdict last = Verdict::not_implemented;
  Verdict best = Verdict::not_implemented;
  int attempts = 0;
  std::int64_t at_s = 0;  // when it was judged last
  JudgedCode code = JudgedCode::unknown;  // of `last`
  OlderPass older_pass = {};
};

class LearnerProgress {
 public:
  explicit LearnerProgress(const std::filesystem::path& root);

  void record(const RunResult& run, std::int64_t now_s, const Fingerprints& files = {});
  std::map<std::string, TestProgress> tests();

  int hints_taken(const std::string& task);
  void take_hint(const std::string& task, int rung, std::int64_t now_s);

  std::vector<std::string> solutions_shown(const std::string& task);
  void record_solution(const std::string& task, const std::string& function, std::int64_t now_s);

  std::string last_task();  // "" before the first
  void visit(const std::string& task, std::int64_t now_s);

  bool is_read_only() const { return is_read_only_; }
  const std::string& notice() const { return notice_; }

 private:
  void open(const std::filesystem::path& file);
  void open_what_is_there(const std::filesystem::path& file, const std::string& reason);
  std::map<std::string, TestProgress> verdicts();
  void keep_restored_verdicts(const std::map<std::string, TestProgress>& tests);
  void record_test(const TestResult& test, const RunResult& run, std::int64_t now_s);

  std::filesystem::path root_;
  bool is_read_only_ = false;
  std::string notice_;
  std::optional<Database> database_;
};

std::string record_run(const std::filesystem::path& root, const RunResult& run,
                       const Fingerprints& files = {});
std::int64_t seconds_now();

}  // namespace grader
