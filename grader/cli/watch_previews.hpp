// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Chooses the tests that `watch` previews after a save, from the tests' latest results
// (docs/decisions/0083-a-preview-comes-first.md). A preview is a short list of one task's tests,
// which are compiled together, and run in order until one does not pass.
//
// Interface:
//   plan.note(run)                  remembers the results of a preview, or of a whole run
//   plan.first(watched, shown)      starts a new series of previews, after a save. The first one
//                                   begins with the test on screen
//   plan.next(watched)              the preview after one that has passed. Empty if judging all
//                                   tests is now the quicker way to the next failure
//   plan.likely(watched, shown)     the previews that the next save probably needs
//
// Invariant: the choice decides how soon a result is shown, and never what the result is.
// Thread rule: the main thread.
#pragma once

#include <grader/course/page_steps.hpp>
#include <grader/report/result.hpp>

#include <map>
#include <set>
#include <string>
#include <vector>

namespace grader {

class PreviewPlan {
 public:
  using Tests = std::vector<const Test*>;

  // Begins with the verdicts that earlier commands have recorded.
  explicit PreviewPlan(const Course& course);

  void note(const RunResult& run);
  Tests first(const Tests& watched, const Test& shown);
  Tests next(const Tests& watched);
  std::vector<Tests> likely(const Tests& watched, const Test& shown);

 private:
  struct Latest {
    Verdict verdict = Verdict::not_implemented;
    std::string rule = {};  // that the test broke
    std::string stub_file = {};
    std::string stub = {};  // the text of the stub's line, which may move
  };

  Tests still_open(const Tests& watched, const Test* except = nullptr) const;
  bool is_failing(const Test& test) const;
  bool has_lost_its_stub(const Test& test) const;
  bool still_has_its_stub(const Test& test) const;
  Tests rest_of_step(const Tests& open, bool are_stubs_gone);
  Tests next_failures(const Tests& open, const std::set<std::string>& fixed_rules) const;

  const Course& course_;
  std::map<std::string, Latest> latest_;    // by the test's id
  std::map<std::string, PageSteps> steps_;  // by the task's id
  std::set<std::string> fixed_rules_;       // of the tests that the last save turned green
  int effort_left_ = 0;
};

}  // namespace grader
