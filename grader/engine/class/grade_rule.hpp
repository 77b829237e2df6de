// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The rule by which one learner is graded (docs/grading.md, "How a grade is computed").
//
// Interface:
//   grade_of(scale, uploads, entries)     the grade, or why the learner waits for one
//   uploads_to_judge(uploads, entries)    the stamps of those whose tests can matter
//   export_of(grade, shown, logged)       does the grade go into the platform's file?
//
// REQUIRES: `uploads` are all uploads of one learner, at least one. No entry exceeds its maximum.
// Invariant: the order of the uploads changes nothing, and earlier grades are no input.
// Thread rule: pure. No file and no clock is read.
#pragma once

#include <grader/engine/class/term.hpp>

namespace grader {

enum class WaitReason {
  no,
  conflict,        // one cell has two different values
  told_to_wait,    // some upload has `wait`
  all_ignored,     // every upload has `ignore`
  which_upload,    // numbers and approvals do not decide, or the download has another upload
  late,            // for approval, as are the next two
  review,          // TermUpload::review says why
  earlier_entry,   // another upload has a score or an adjustment
  grader_failed,   // to judge the upload
  written_points,  // are missing for a part
};

struct Grade {
  std::optional<Hundredths> points;  // present iff the learner does not wait
  WaitReason waiting = WaitReason::no;
  // The stamp of the upload that counts. If none does, it is the one that the outputs show.
  std::string upload;
  std::vector<std::string> others;  // the other uploads that are not ignored, oldest first
  Typed<std::string> conflict;      // the values of the cell in conflict, as text
  std::string conflict_column;      // "score", "adjust", "decision", or a part's file
  std::vector<std::optional<Hundredths>> parts;  // the points of each part of the scale
  std::optional<Hundredths> score;
  std::optional<Adjustment> adjust;
  std::string remark;
};

enum class Export { yes, waits, not_in_download, graded_on_platform };

Grade grade_of(const Scale& scale, TermUploads uploads, const EntriesByUpload& entries);
std::set<std::string> uploads_to_judge(TermUploads uploads, const EntriesByUpload& entries);

// `shown` is the learner's cell in the platform's gradebook, and is empty if that is unknown.
// `logged` are the grades that the log has for the learner.
Export export_of(const Grade& grade, bool is_in_download, const std::string& shown,
                 const std::set<Hundredths>& logged);
bool is_blank_grade(const std::string& shown);  // "", "-", or Blackboard's "Needs Grading"

}  // namespace grader
