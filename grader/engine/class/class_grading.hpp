// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Puts the stored uploads, the download and the sheets together, and grades every learner.
//
// Interface:
//   ClassGrading grading(plan, lab, store, download, records, tell)
//   grading.learners()                    all who have a stored upload
//   grading.judge_download(dropped)       assesses the uploads of the download
//   grading.forget(keys)                  their uploads are judged anew
//   grading.results(sheets, dropped, due) judges what can count, and applies the rule. `dropped`
//                                         are tests that no sheet drops yet
//
// Invariant: the results do not depend on the log or on any output. They point into this object.
// Thread rule: as judge().
#pragma once

#include <grader/engine/class/class_folder.hpp>

#include <memory>

namespace grader {

using Download = std::map<std::string, HandedIn>;  // by stamp

class ClassGrading {
 public:
  ClassGrading(const ClassPlan& plan, const Lab& lab, const UploadStore& store,
               const Download& download, std::filesystem::path records, ClassProgress tell);

  [[nodiscard]] Learners learners() const;
  ClassJudge& judge_download(const std::set<std::string>& dropped);
  void forget(const std::set<std::string>& keys);
  ClassResults results(const Sheets& sheets, const std::set<std::string>& dropped,
                       const std::string& due);

 private:
  ClassJudge& judge_without(const std::set<std::string>& dropped);
  void judge(const std::set<std::string>& stamps);
  [[nodiscard]] Term unassessed_term(const std::string& due) const;
  void assess(ClassResults& results, TermUpload& upload);

  const ClassPlan& plan_;
  const Lab& lab_;
  const UploadStore& store_;
  const Download& download_;
  const std::filesystem::path records_;
  const ClassProgress tell_;
  std::set<std::string> forgotten_;  // stamps
  std::unique_ptr<ClassJudge> judge_;
};

}  // namespace grader
