// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Judges a folder of submissions, one after the other, and goes on after a stop.
//
// Interface: judge_class(course, request, ..) judges those whose result is not kept yet.
//
// A result is kept, whole or not at all, as soon as there is one. It holds as long as the
// submission, the options, and what its verdicts depend on (dependencies.hpp) stay as they are;
// otherwise the tasks that are touched are judged again, and no others. A submission that can't be
// read, or is refused, has a result too. A fault of the grader is none: it is tried again next
// time. The same files are judged once, whoever hands them in, and so get the same verdicts.
//
// Thread rule: as judge(); a second grader with the same `records` waits.
#pragma once

#include <grader/engine/class/handed_in.hpp>
#include <grader/engine/class/judgement.hpp>
#include <grader/engine/judge/engine.hpp>
#include <grader/engine/submission/submission.hpp>

#include <filesystem>
#include <functional>
#include <set>
#include <string>
#include <vector>

namespace grader {

struct JudgedHandedIn {
  HandedIn from;
  Judgement judgement;
  bool is_kept = false;  // from an earlier run, without judging anything
  std::map<std::string, std::string> files = {};  // as in Submission; none if a part is refused
  std::vector<WrittenFile> written = {};          // their copies are in records/answers
  std::string stamp = {};                         // as in Submission
  std::set<std::string> with_other_tests = {};    // tasks (other_tests.hpp)
};

struct ClassPlan {
  std::set<std::string> again;    // keys of submissions whose files are judged anew
  std::set<std::string> dropped;  // tests that leave their points to the others of their task
  const Assignment* assignment = nullptr;  // null if labs or tasks are graded
  std::string encoding = {};             // of learners' file names and answers that are not UTF-8
  std::set<std::string> published = {};  // the fingerprints of the published uploads
};

// The lab of these tests. For an assignment, or tests of several labs, one without a folder that
// has their tasks: results are kept under its id.
Lab graded_lab(const Course& course, const Request& request, const Assignment* assignment);

// judge_submission(), or in a test what stands for it.
using JudgeOne = std::function<RunResult(const Request&, const Submission&)>;

// Told of each submission when its result is there.
using ClassProgress = std::function<void(const JudgedHandedIn&, std::size_t done, std::size_t all)>;

std::vector<JudgedHandedIn> judge_class(const Course& course, const Request& request,
                                        const std::vector<HandedIn>& submissions,
                                        const std::filesystem::path& records,
                                        const JudgeOne& judge_one, const ClassProgress& tell,
                                        const ClassPlan& plan = {});

}  // namespace grader
