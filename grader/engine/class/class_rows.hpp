// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A class's results as they are published: a row for each submission.
//
// Interface:
//   identity_of(submission)   whose it is: a row without results
//   row_of(judged)            what a judged submission comes to
//   review_words(row)         why it needs review, in a few words
//   grade_words(row)          its grade and bonus, or why it has none
//   keys_named(rows, word)    of the rows that have this id or, if none has, this name
//   keys_for(rows, list)      of one row for each word of "104,106"; otherwise a UsageError
//
// Invariant: every output takes a learner's points from ClassRow::grade(). Points are kept as they
// were published, whatever becomes of the course's weights.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/judge_class.hpp>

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

// The columns of decisions.csv that hold a decision. Further written parts follow the first.
enum DecisionColumn : std::size_t { word_column, score_column, remark_column, written_column };

// The teacher's line in decisions.csv.
struct Decision {
  std::string word;   // empty, "accept" (the provisional score) or "keep" (the published upload)
  std::string score;  // replaces the whole grade
  std::string remark;
  std::vector<std::string> written = {};  // points, by written part; no empty ones at the end
  bool operator==(const Decision&) const = default;
  bool settles() const { return word == "accept" || !score.empty(); }
  std::string written_for(std::size_t part) const;  // empty if it has no points
  std::string cell(std::size_t column) const;
  void set_cell(std::size_t column, const std::string& text);
};

struct ClassRow {
  std::string name;        // printable, on one line
  std::string report;      // the file that holds the learner's own report
  std::string submission;  // its fingerprint
  std::string score;       // by the tests; empty if the grader failed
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
  std::string review;  // why the score is provisional: a word of attention_of(), or a doubt
  std::string time;
  std::string reply_to;
  std::string stamp;     // as in Submission
  std::string findings;  // the report on the published upload, without its heading
  std::string pending;   // what is held back, in words
  Decision decision;               // the cells that are about this row (held_decisions.hpp)
  std::vector<std::string> held;   // why each outdated one is held, in this run
  bool is_unsettled = false;       // it had no grade when one was held, and so it gets none
  std::set<std::string> exported;  // all grades and comments that a worksheet may have from us

  std::string written_max;           // its part of `max`; empty if nothing is asked in writing
  std::vector<int> written_maxima;   // by column of decisions.csv; 0: that part is gone
  std::vector<std::string> written_labels;  // likewise; empty if numbers do (written_columns.hpp)
  std::vector<WrittenFile> files;    // the written answer, and what was not used
  std::string hidden_failures;       // for the teacher alone
  std::vector<WrittenFile> pending_files;  // of the upload that is held back, if they differ

  // Version 0.4.0 kept only texts, and the names of other documents (older_answers.hpp).
  std::vector<std::string> answers;
  bool has_older_answers = false;

  bool is_provisional() const;  // are the tests' points still to be reviewed?
  std::string grade() const;  // empty while it needs review, or points for its written answer
  std::vector<std::size_t> written_parts() const;  // the columns of those that are asked for
  int written_max_of(std::size_t part) const;      // 0 if it is not asked for
  std::string part_name(std::size_t part) const;
  std::string written_points() const;  // their sum; empty until each part has some
  bool waits_for_points() const;       // for its written answer
  std::string reason() const;  // why it has no grade, as in results.csv
  bool needs_review() const { return grade().empty(); }
  std::string label() const { return id.empty() || id == name ? name : name + " (" + id + ")"; }
};

using ClassRows = std::map<std::string, ClassRow>;  // by HandedIn::key()

ClassRow identity_of(const HandedIn& submission);
ClassRow row_of(const JudgedHandedIn& judged, const std::vector<int>& written_maxima = {});
std::string max_of(const RunResult& run, const std::vector<int>& written_maxima);
std::string review_words(const ClassRow& row);
std::string grade_words(const ClassRow& row);
std::set<std::string> keys_named(const ClassRows& rows, const std::string& word);
std::set<std::string> keys_for(const ClassRows& rows, const std::string& list);

}  // namespace grader
