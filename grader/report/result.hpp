// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a run found out: the one type that the engine fills in and every report is written from.
//
// Interface:
//   Points                            an exact fraction; rounded once, by rounded()
//   Failure                           the story of one red test, ready to be told
//   Receipt                           which files of a submission were judged (receipt.hpp)
//   TestResult, RuleResult, TaskResult, LabResult, RunResult
//
// Invariants: a TaskResult holds every test of the task that was asked for, in manifest order.
// Thread rule: plain values.
#pragma once

#include <grader/course/verdict.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace grader {

// An exact, reduced, non-negative fraction of points.
class Points {
 public:
  Points() = default;
  Points(std::int64_t numerator, std::int64_t denominator = 1);

  Points& operator+=(const Points& other);
  friend bool operator==(const Points&, const Points&) = default;
  bool is_zero() const { return numerator_ == 0; }
  double rounded() const;    // to two decimals, half up
  std::string text() const;  // "12.5", "100"; two decimals at most, no trailing zeros

 private:
  std::int64_t numerator_ = 0;
  std::int64_t denominator_ = 1;
};

// Begins a step of a simulated run that is a line of the program's output.
inline constexpr const char* printed_mark = "printed: ";

struct Step {
  int number = 0;
  std::string text;
  unsigned line = 0;  // in the test's file
};

// One operation of an explored execution (testkit/explore).
struct ThreadEvent {
  int step = 0;
  int thread = 0;
  std::string name;    // "store"
  std::string object;  // "atomic 1"
  std::string words;   // "store atomic 1 = 1 (release)"
  int other = -1;      // the thread that it learns from, or starts; -1 if there is none
  int syncs = 0;       // the step of that thread that it synchronizes with
  bool is_broken = false;
  std::string file;
  unsigned line = 0;
  std::string callers;  // as addresses (engine/run/callers.hpp)
};

// One event of a simulated run (testkit/sim): what happens to an actor, or between two.
struct Moment {
  int step = 0;             // its number in the run
  std::int64_t at_us = 0;   // virtual microseconds since the run began
  std::string kind;         // "send", "deliver", "crash", ...; "step": what the test does
  std::string actor;        // its name; empty: the world
  std::string other;
  std::int64_t message = 0;  // one number for send, deliver, lose and duplicate; 0: none
  std::string words;         // what the message says, or the event
  std::string lane;          // the actor's state after it: "role=leader; term=3"
  bool is_new_state = false; // another one than the one told before
  std::string fate;          // of a message: "delivered", "lost", "cut", "down", "under way"
  std::string cuts;          // of cut: all links that are cut then, "n1>n2 n2>n1"
  bool is_decided = false;   // the world drew it: a shrunk run might have left it out
  bool is_broken = false;
};

// Of a whole simulated run, also of the events that are not told: an actor has another role or
// term, goes down or comes up, or other links are cut.
struct StateChange {
  std::int64_t at_us = 0;
  std::string actor;  // empty: the network
  std::string state;  // "role=leader; term=3", "down"; of the network, as Moment::cuts

  friend bool operator==(const StateChange&, const StateChange&) = default;
};

// One event in the life of a tracked object (testkit/life.hpp).
struct LifeEvent {
  int step = 0;
  std::string event;   // make copy move copy-assign move-assign read destroy leak
  std::string object;  // "a", "a.2"
  std::string from;    // copy, move: the object it came from
  std::string broken;  // the rule that this event broke; empty for an ordinary one
};

struct Failure {
  std::vector<Step> steps;
  int failing_step = 0;    // 0: before the first step
  std::string sentence;    // what went wrong, in one sentence
  std::string expression;  // the source of the failed check: "box->size() == 9"
  std::string expected;    // may be empty
  std::string actual;      // may be empty
  std::string file;        // where, relative to the root
  unsigned line = 0;
  std::string detail;  // a sanitizer's report, a compiler's first error, stacks; may be long
  bool is_assertion = false;  // of the judged or the given code, which names its own cause
};

// Many runs of one simulated test, each with a seed of its own.
struct Campaign {
  std::int64_t seeds = 0;   // that were run; the last one failed, if any did
  bool is_asked = false;    // the learner said how many
  bool has_failed = false;
};

enum class Visibility { open, hidden };  // "public" is a keyword

struct TestResult {
  std::string id;
  std::string title;  // without the id; empty if the program could not tell it
  std::string task;
  Visibility visibility = Visibility::open;
  Verdict verdict = Verdict::grader_error;
  Points score;
  Points max;
  std::string message;  // one sentence; empty for PASS
  std::string rule;     // id
  std::string misconception;
  std::string caution;  // about a line that the compiler is known to miscompile; told first
  std::string capsule;  // path relative to the root; empty if none was written
  std::int64_t duration_ms = 0;
  std::uint64_t seed = 1;

  std::optional<Failure> failure;              // for red tests that got as far as running
  std::vector<Step> steps;                     // all steps, green runs too
  std::vector<LifeEvent> life;                 // the life log, green runs too
  std::vector<ThreadEvent> threads;            // the execution that the explorer found
  std::vector<Moment> moments;                 // of a simulated run
  std::vector<StateChange> timeline;           // of the same run
  std::optional<Campaign> campaign;            // of many simulated runs
  std::string broken_rule;                     // id; empty: the test's own, or none
  std::map<std::string, std::string> options;  // what was drawn from the seed
  std::string choices;                         // of the explorer, to be followed again
  std::string output;                          // what the program printed, capped
  std::string warnings;                        // the compiler's, about the learner's files
  std::string needs;                           // an earlier task that this test ran into: "1a"
  std::string stub_file;                       // of NOT_IMPLEMENTED: where the stub stands
  unsigned stub_line = 0;
  std::string compiler_file;   // of BUILD: where the error was before it was traced to its cause
  bool needs_checked = false;  // only `run --checked` gives this failure
  std::string event_log;       // printable lines, if the request has asked for them
  std::string debrief;         // what the test reveals once it passes
  std::string blocked_by;      // of a passing test without points: the test that took them away
};

// The tests of one task that check the same rule. They earn their points together.
struct RuleResult {
  std::string id;
  Points score;  // of the tests that ran
  Points max;
  Points worth;               // `max`, and the points of the tests that did not run
  std::string blocked_by;     // the first test that ran and did not pass; empty if there is none
  bool is_undecided = false;  // nothing blocks it yet, but some of its tests did not run
};

struct TaskResult {
  std::string id;
  std::string title;
  bool is_core = true;
  Points score;
  Points max;
  std::string base;  // "solutions" if any earlier task that it ran on came from there, or "labs"
  // Judge mode: it did not build on the reference, and ran on the learner's files of these tasks.
  std::vector<std::string> own_base;
  bool is_all_or_nothing = false;
  bool is_undecided = false;  // the score holds only if the tests that did not run pass
  bool is_partial = false;    // some public tests were not asked for, so the score says little
  // Unlike `score` and `max`, the next three also count the tests that did not run.
  Points worth;
  Points at_most;                 // the score if all those tests pass
  Points at_stake;                // the part of `at_most` that they can take away
  std::vector<RuleResult> rules;  // empty for a project, and for all or nothing
  std::vector<TestResult> tests;
};

struct LabResult {
  std::string id;
  std::string title;
  Points score;  // core tasks
  Points max;    // 100 when every core task was asked for
  Points bonus;  // stretch tasks
  Points bonus_max;
  Points not_judged;                     // of tests that this mode skips
  std::vector<std::string> added_files;  // the learner's own files in src/
  std::vector<TaskResult> tasks;
};

// What judge mode found in a submission. A place is a path in the course, as
// "labs/01-ownership/src/patina/box.hpp"; a name is a path in the submission.
struct Receipt {
  std::map<std::string, std::string> taken;  // place -> name
  std::vector<std::string> missing;          // places of the tasks asked for: starters stood in
  std::vector<std::string> unchanged;        // places of these tasks that hold their starter
  std::vector<std::string> left_out;         // names
  std::vector<std::string> doubted;          // tasks for which a file left out may have been meant
  std::vector<std::string> notes;            // sentences
  std::string problem;  // empty, "refused", "ambiguous", "nothing-found", "given", "out-of-time"
};

struct RunResult {
  std::string mode = "learn";
  std::string sanitize = "none";
  std::string tree = "labs";
  std::string asked_base = "auto";          // or "labs", or "solutions"
  std::map<std::string, std::string> base;  // task id -> tree, for tasks that use earlier ones
  std::uint64_t seed = 1;
  std::vector<LabResult> labs;
  int exit = 0;
  std::int64_t build_ms = 0;
  std::int64_t run_ms = 0;
  Receipt receipt;  // empty in learn mode
};

}  // namespace grader
