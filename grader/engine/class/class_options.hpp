// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Applies the options of `class` that stay in force, and what they say about a download.
//
// Interface:
//   remember_options(options, settings)       reads the worksheet and the roster into `settings`
//   import_plan(options, settings)
//   mark_download(options, settings, submissions)
//       marks late work and drafts. Returns the labels of the learners whose submissions it has
//       taken out, because Moodle's worksheet does not say whether they are late
//   attempt_on_time(settings, submission)     of a late submission, the last one that was on time
//
// All but attempt_on_time() throw a UsageError if the options do not fit each other or the
// download.
// Thread rule: files are only read.
#pragma once

#include <grader/engine/class/class_settings.hpp>
#include <grader/engine/class/grade_import.hpp>
#include <grader/engine/class/handed_in.hpp>

namespace grader {

// As on the command line.
struct TermOptions {
  std::string what;  // "03", "3a,3b", or an assignment's name
  std::string platform;
  std::string column;
  std::string worksheet;
  std::string roster;
  std::string due;
  std::string encoding;
  std::string drop;
  std::string again;
  std::string sheet;

  // Of the assignment, if `what` names one.
  std::string title;
  bool has_written_parts = false;
};

void remember_options(const TermOptions& options, ClassSettings& settings);
ImportPlan import_plan(const TermOptions& options, const ClassSettings& settings);
std::vector<std::string> mark_download(const TermOptions& options, const ClassSettings& settings,
                                       std::vector<HandedIn>& submissions);
std::optional<HandedIn> attempt_on_time(const ClassSettings& settings, const HandedIn& submission);

}  // namespace grader
