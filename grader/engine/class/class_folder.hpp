// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The folder of a class's results, through one run of `class` (docs/decisions/0061).
//
//   decisions.csv     the teacher's (decisions.hpp)
//   backups/          earlier states of it (lost_decisions.hpp)
//   records/          the grader's: verdicts, uploads, written answers, and the ledger (ledger.hpp)
//   everything else   derived from the ledger, all of it in each run (outputs.hpp)
//
// Interface:
//   ClassFolder(folder, ..)            reads all that the teacher has said, or throws a UsageError
//   submissions(), plan(), records()   for judge_class()
//   publish_results(judged)            once; what it returns lives as long as the object
//
// Invariant: after a UsageError, no output has changed. Each file is whole or as it was. After a
// stop, the next run completes the rest.
// Thread rule: a second grader with the same folder waits.
#pragma once

#include <grader/engine/class/copy_merge.hpp>
#include <grader/engine/class/decisions.hpp>
#include <grader/engine/class/lost_decisions.hpp>
#include <grader/engine/class/outputs.hpp>
#include <grader/engine/class/publication.hpp>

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
  std::string reviewed;
  std::string again;
  std::string publish_only;
  std::string merge;
  std::string written_points;  // "scale", "keep" or empty
  std::string held;            // "confirm", "drop" or empty
  bool publishes_all = false;
};

struct ClassOutcome {
  const Ledger& ledger;
  std::vector<ScoreChange> changes;
  ClassOutputs outputs;
  std::vector<std::string> notes;
  std::vector<std::string> regraded;  // learners whose new grade Moodle may skip
  LostDecisions lost;
  UnmergedCells unmerged;
};

class ClassFolder {
 public:
  ClassFolder(std::filesystem::path folder, const Course& course, const Lab& lab,
              TermOptions options, std::vector<HandedIn> submissions);

  const std::vector<HandedIn>& submissions() const { return submissions_; }
  const ClassPlan& plan() const { return plan_; }
  std::filesystem::path records() const { return folder_ / "records"; }
  ClassOutcome publish_results(const std::vector<JudgedHandedIn>& judged);

 private:
  void adopt_older_results();
  void place_written_parts();
  void remember_options();
  void check_roster();
  std::vector<std::string> note_filled_lines();
  std::size_t written_parts() const;
  void mark_late_work();
  void restore_upload(HandedIn& submission) const;
  void store_uploads(const std::vector<JudgedHandedIn>& judged) const;
  void write_outputs(const OutputFiles& files);
  Decisions read_decisions(UnmergedCells& unmerged) const;
  ClassRows rows_of(const std::vector<JudgedHandedIn>& judged, const Decisions& decisions);
  void decide_row(const std::string& key, ClassRows& rows, Decisions& decisions,
                  RowHistories& before);
  LostDecisions remember(const Decisions& decisions, const RowHistories& before);
  void note_unknown_versions(const ClassRows& rows);
  void note_unreadable_answers(const ClassRows& rows);
  ImportPlan import_plan() const;

  const std::filesystem::path folder_;
  const Course& course_;
  const Lab& lab_;
  const TermOptions options_;
  std::vector<HandedIn> submissions_;
  const FileLock lock_;
  Ledger ledger_;
  ClassRows learners_;  // who is published or has handed in
  ClassPlan plan_;
  std::vector<int> written_maxima_;  // as the assignment has them now, by column
  std::set<std::string> agreed_;
  std::vector<std::string> notes_;
  bool is_of_older_grader_ = false;
};

}  // namespace grader
