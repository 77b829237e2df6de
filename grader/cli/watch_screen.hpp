// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The screen of ./grade watch: the watched tests, their latest results, and the test that is shown.
//
// Interface:
//   tests(), test_on_screen()  the tests to run, and the one to run first
//   task_ahead()               the task that the key `n` moves to; null until all tests pass
//   show_checking()            clears the old results after a file is saved
//   show_preview(run)          shows the early result of a few tests, until show_run() replaces it
//   show_run(run, notice)      shows the results of all tests
//   tests_to_recheck()         the tests to search for undefined behaviour: the wrong answer or
//                              crash on screen, or all tests once they all pass. Empty after
//                              show_undefined(), or after note_rechecked() while all tests pass
//   show_undefined(found)      shows undefined behaviour in place of the test's report, until the
//                              next save
//   next(), list(), hint()     handle key presses. next() returns true iff it has moved to another
//                              task, or to a workshop's bonus
//
// The screen moves only to later tasks, and only when the user asks. Editing a file of an earlier
// task runs the current task's tests again.
// Thread rule: use it only on the main thread, and only while no tests are being judged.
#pragma once

#include <grader/cli/context.hpp>
#include <grader/report/result.hpp>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace grader {

class WatchScreen {
 public:
  WatchScreen(Context& context, const std::vector<std::string>& words);

  const std::vector<const Test*>& tests() const { return tests_; }
  const Test& test_on_screen() const { return *on_screen_; }
  const Task* task_ahead() const;
  const RunResult& whole_run() const { return run_; }
  std::vector<const Test*> tests_to_recheck() const;
  void note_rechecked() { is_green_rechecked_ = is_green(); }

  void show_checking();
  void show_preview(RunResult run);
  void show_run(RunResult run, std::string notice);
  void show_undefined(RunResult found);
  void show_message(std::string message);
  void redraw() { draw(view_); }

  bool next();
  void list();
  void hint();

 private:
  enum class View : std::uint8_t { checking, story, list, message };

  void stand_at(const Task& task);
  bool take_bonus();
  void choose_first_test();
  const Task* task_after() const;
  bool is_green() const;
  bool is_undefined_shown() const;
  const RunResult& newest_run() const { return preview_ ? *preview_ : run_; }
  const TestResult* open_test_on_screen() const;
  const TestResult* test_to_show(const RunResult& run) const;
  std::string story() const;
  std::string story_of(const TestResult& test, const std::string& last_line) const;
  std::string preview_story() const;
  std::string undefined_story() const;
  std::string progress_of_task() const;
  std::string done_line() const;
  std::size_t page_size() const;
  std::size_t columns() const;
  int rows_beside(const std::string& lines) const;
  void draw(View view);

  Context& context_;
  const Course& course_;
  const Task* task_ = nullptr;  // the task of the last watched test
  const Lab* evening_ = nullptr;
  std::string label_;
  std::vector<const Test*> tests_;
  const Test* on_screen_ = nullptr;
  RunResult run_;  // empty until all of tests_ have been judged once
  std::optional<RunResult> preview_;
  std::set<std::string> passed_;     // passed in the last whole run, or in a preview since then
  std::vector<std::string> gained_;  // added to passed_ by the previews since the last save
  std::optional<RunResult> undefined_;
  // True if a search for undefined behaviour has found nothing since the tests last turned green.
  bool is_green_rechecked_ = false;
  View view_ = View::checking;
  std::size_t listed_from_ = 0;
  std::string message_;
  std::string notice_;
};

}  // namespace grader
