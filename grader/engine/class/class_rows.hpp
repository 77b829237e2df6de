// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A class's results as they are published: a row for each submission.
//
// Interface:
//   row_of(judged)                          what a judged submission comes to
//   review_words(row)                       why it needs review, in a few words
//   publish(published, judged, is_agreed)   the rows to publish now, and whose score changes
//   read_rows(file, lab), write_rows(file, lab, rows)   a UsageError for those of another lab
//
// Invariants: a published score stays as it is until somebody agrees to the change; what is new, or
// has the same scores, is published at once. A provisional score is no published one. Points
// are kept as they were published, whatever becomes of the course's weights.
// Thread rule: pure, but for reading and writing files.
#pragma once

#include <grader/engine/class/judge_class.hpp>

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace grader {

struct TaskScore {
  std::string id;
  std::string score;
  std::string max;
  bool operator==(const TaskScore&) const = default;
};

struct ClassRow {
  std::string name;        // printable, on one line
  std::string report;      // the file that holds the learner's own report
  std::string submission;  // its fingerprint
  std::string score;       // empty if the grader failed
  std::string max;
  std::string bonus;
  std::vector<TaskScore> tasks;
  std::map<std::string, std::string> verdicts;  // by test
  std::string note;                             // why it was refused, or does not compile
  int hints = -1;                               // steps of hints taken; -1: it does not say

  // Results that were published before these fields existed have none of them.
  std::string platform;  // as in HandedIn
  std::string id;
  bool is_importable = false;
  bool is_late = false;
  std::string review;  // why the score is provisional: a word of attention_of()

  bool needs_review() const { return !review.empty() || score.empty(); }
  std::string label() const { return id.empty() || id == name ? name : name + " (" + id + ")"; }
};

using ClassRows = std::map<std::string, ClassRow>;  // by HandedIn::key()

struct ScoreChange {
  std::string name;
  std::string from;
  std::string to;  // empty: it is no longer there
  std::string why;
};

struct Publication {
  ClassRows rows;
  std::set<std::string> held;  // those whose published row stays
  std::vector<ScoreChange> changes;
};

ClassRow row_of(const JudgedHandedIn& judged);
std::string review_words(const ClassRow& row);
Publication publish(const ClassRows& published, const ClassRows& judged, bool is_agreed);

ClassRows read_rows(const std::filesystem::path& file, const Lab& lab);
void write_rows(const std::filesystem::path& file, const Lab& lab, const ClassRows& rows);

}  // namespace grader
