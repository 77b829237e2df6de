// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The members of WatchScreen that answer a key press.
#include <grader/cli/ask.hpp>
#include <grader/cli/evening.hpp>
#include <grader/cli/watch_screen.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/told.hpp>

#include <algorithm>

namespace grader {

// Returns false if the evening has no further tests.
bool WatchScreen::take_bonus() {
  const std::size_t path_size = tests_.size();
  tests_ = evening_tests(course_, *evening_);
  if (tests_.size() <= path_size) return false;
  on_screen_ = tests_[path_size];
  task_ = &course_.task_of(*tests_.back());
  run_ = {};
  is_green_rechecked_ = false;
  return true;
}

// Shows the next test that does not pass. If all tests pass, moves on to the next unfinished task.
bool WatchScreen::next() {
  if (const Task* const ahead = task_ahead()) {
    stand_at(*ahead);
    return true;
  }
  const auto open = open_tests(run_);
  if (open.empty()) return is_green() && evening_ != nullptr && take_bonus();
  const auto shown = std::ranges::find(open, open_test_on_screen()) - open.begin();
  on_screen_ = course_.test(open[static_cast<std::size_t>(shown + 1) % open.size()]->id);
  draw(View::story);
  return false;
}

// Each further press of the key shows the next page of the list.
void WatchScreen::list() {
  listed_from_ += page_size();
  if (view_ != View::list || listed_from_ >= tests_of(run_).size()) listed_from_ = 0;
  draw(View::list);
}

// Shows the test's own hint first, because that does not use up one of the task's hints.
void WatchScreen::hint() {
  if (view_ == View::checking) return;
  const TestResult* const open = open_test_on_screen();
  const bool is_open = open != nullptr;
  if (is_open && view_ != View::message) {
    const RunResult one = told(only_test(newest_run(), open->id));
    const std::string broken = open->verdict == Verdict::wrong ? tests_of(one)[0]->broken_rule : "";
    return show_message(hint_for_test(course_, *on_screen_, broken) + "\n" +
                        say("watch.more-hints", on_screen_->task));
  }
  if (preview_ && !is_open) return;  // the next failure is not known yet
  if (!is_open) return show_message(say("watch.no-hint", task_->id));
  try {
    show_message(take_next_hint(course_, *on_screen_));
  } catch (const std::exception& error) {  // keep watching if the task has no hints
    show_message(error.what());
  }
}

}  // namespace grader
