// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/ask.hpp>
#include <grader/cli/evening.hpp>
#include <grader/cli/progress.hpp>
#include <grader/cli/terminal.hpp>
#include <grader/cli/watch_screen.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/selection.hpp>
#include <grader/course/translation.hpp>
#include <grader/engine/judge/diagnosis.hpp>
#include <grader/gradebook/standing.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/terminal/layout.hpp>
#include <grader/report/terminal/screen.hpp>
#include <grader/report/terminal/undefined.hpp>
#include <grader/report/told.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

namespace grader {
namespace {

const TestResult* open_test_of(const RunResult& run, const std::string& id) {
  for (const TestResult* test : open_tests(run))
    if (test->id == id) return test;
  return nullptr;
}

// The most direct failure, unless the first test that doesn't pass only hit a stub.
const TestResult* first_to_fix(const RunResult& run) {
  const TestResult* const first = open_tests(run).front();
  return is_red(first->verdict) ? most_direct_failure(run) : first;
}

}  // namespace

WatchScreen::WatchScreen(Context& context, const std::vector<std::string>& words)
    : context_(context), course_(context.course()) {
  evening_ = words.empty() ? evening_lab(course_) : nullptr;
  if (evening_ == nullptr && words.empty()) {
    LearnerProgress progress(course_.root);
    const Task* const task = where_now(course_, progress);
    stand_at(task != nullptr ? *task : course_.labs.front().tasks.front());
    return;
  }
  tests_ = evening_ != nullptr ? evening_tests(course_, *evening_) : select(course_, words, false);
  label_ = evening_ != nullptr ? say("evening.label") : "";
  for (const std::string& word : words) label_ += (label_.empty() ? "" : " ") + word;
  task_ = &course_.task_of(*tests_.back());
  choose_first_test();
}

void WatchScreen::stand_at(const Task& task) {
  task_ = &task;
  label_ = task.id;
  tests_ = course_.tests_of(task);
  run_ = {};
  is_green_rechecked_ = false;
  choose_first_test();
}

// Picks the first test whose last run failed, or the first test if none did. Tests with no saved
// result are skipped, because an ordinary run saves none for a test that needs a sanitizer.
void WatchScreen::choose_first_test() {
  const auto known = LearnerProgress(course_.root).tests();
  const auto failed = std::ranges::find_if(tests_, [&](const Test* test) {
    return known.contains(test->id) && known.at(test->id).last != Verdict::pass;
  });
  on_screen_ = failed != tests_.end() ? *failed : tests_.front();
  for (const auto& [id, record] : known)
    if (record.last == Verdict::pass) passed_.insert(id);
}

// Returns the first unfinished task after the current task, or null if there is none.
const Task* WatchScreen::task_after() const {
  if (evening_ != nullptr) return nullptr;
  LearnerProgress progress(course_.root);
  bool is_after = false;
  for (const TaskStanding& one : standing(course_, progress.tests())) {
    if (is_after && !one.is_done()) return one.task;
    is_after |= one.task == task_;
  }
  return nullptr;
}

bool WatchScreen::is_green() const { return !run_.labs.empty() && open_tests(run_).empty(); }

const Task* WatchScreen::task_ahead() const { return is_green() ? task_after() : nullptr; }

bool WatchScreen::is_undefined_shown() const {
  return undefined_ && (is_green() || tests_of(*undefined_).front()->id == on_screen_->id);
}

std::vector<const Test*> WatchScreen::tests_to_recheck() const {
  if (is_undefined_shown() || is_green_rechecked_) return {};
  if (is_green()) return tests_;
  const TestResult* const test = open_test_on_screen();
  if (test == nullptr || (test->verdict != Verdict::wrong && !is_unexplained_crash(*test)))
    return {};
  return {on_screen_};
}

const TestResult* WatchScreen::open_test_on_screen() const {
  return open_test_of(newest_run(), on_screen_->id);
}

// Keeps the test on screen while its answer is wrong, unless the edit has broken a passing test.
const TestResult* WatchScreen::test_to_show(const RunResult& run) const {
  const auto open = open_tests(run);
  if (open.empty()) return nullptr;
  const TestResult* const same = open_test_of(run, on_screen_->id);
  if (same != nullptr && same->verdict == Verdict::build) return same;  // stay on this test
  const auto was_open = [&](const TestResult* test) { return open_test_of(run_, test->id); };
  if (same != nullptr && same->verdict == Verdict::wrong && std::ranges::all_of(open, was_open))
    return same;
  return evening_ != nullptr ? open.front() : first_to_fix(run);
}

void WatchScreen::show_checking() {
  preview_.reset();
  undefined_.reset();
  gained_.clear();
  draw(View::checking);
}

void WatchScreen::show_preview(RunResult run) {
  const auto open = open_tests(run);
  const TestResult& shown = open.empty() ? *tests_of(run).back() : *first_to_fix(run);
  if (shown.verdict == Verdict::skipped || shown.verdict == Verdict::grader_error) return;
  on_screen_ = course_.test(shown.id);
  for (const TestResult* test : tests_of(run))
    if (test->verdict == Verdict::pass && passed_.insert(test->id).second)
      gained_.push_back(test->id);
  preview_ = only_test(run, shown.id);
  draw(View::story);
}

void WatchScreen::show_run(RunResult run, std::string notice) {
  const TestResult* const shown = test_to_show(run);
  on_screen_ = shown != nullptr ? course_.test(shown->id) : tests_.front();
  run_ = std::move(run);
  passed_.clear();
  for (const TestResult* test : tests_of(run_))
    if (test->verdict == Verdict::pass) passed_.insert(test->id);
  is_green_rechecked_ = is_green_rechecked_ && is_green();
  notice_ = std::move(notice);
  preview_.reset();
  draw(view_ == View::message ? View::message : View::story);  // a shown hint stays visible
}

// If a hint is on screen, it stays there, and a note about the undefined behaviour goes above it.
void WatchScreen::show_undefined(RunResult found) {
  undefined_ = std::move(found);
  if (view_ != View::message) return draw(View::story);
  show_message(say("watch.undefined") + "\n\n" + message_);
}

void WatchScreen::show_message(std::string message) {
  message_ = std::move(message);
  draw(View::message);
}

std::string WatchScreen::story_of(const TestResult& test, const std::string& last_line) const {
  ReportOptions options{context_.use_color(), false, context_.columns(), false};
  options.rows = rows_beside(last_line);
  options.has_totals = false;
  std::string text = write_report(Format::text, only_test(newest_run(), test.id), course_, options);
  if (test.verdict == Verdict::not_implemented)  // a stub's report omits the test's id
    text = test.id + "  " + translated(test.title) + "\n\n" + text +
           say("explain.chapter", course_.task(test.task)->chapter) + "\n";
  return text + last_line;
}

std::string WatchScreen::preview_story() const {
  const TestResult& test = *tests_of(*preview_).front();
  std::string line = say("watch.preview", label_) + "\n";
  if (!gained_.empty() && gained_.front() != test.id)
    line = Paint(context_.use_color()).good(say("watch.gained", fmt::join(gained_, " "))) + "\n" +
           line;
  if (test.verdict == Verdict::pass)
    return Paint(context_.use_color()).good(say("watch.passes", test.id)) + "  " +
           translated(test.title) + "\n\n" + line;
  if (evening_ == nullptr) return story_of(test, line);
  return evening_story(context_, *preview_, test.id, rows_beside("\n" + line)) + "\n" + line;
}

std::string WatchScreen::undefined_story() const {
  std::string line = "\n";
  if (!is_green())
    line += progress_of_task();
  else if (evening_ != nullptr)
    line += evening_report(context_, *evening_, run_, 0, context_.rows());
  else
    line += done_line();
  ReportOptions options{context_.use_color(), false, context_.columns(), false};
  options.rows = rows_beside(line);
  return undefined_report(*undefined_, is_green(), course_, options) + line + notice_;
}

std::string WatchScreen::story() const {
  if (preview_) return preview_story();
  if (is_undefined_shown()) return undefined_story();
  const auto open = open_tests(run_);
  const TestResult* const test = open_test_on_screen();
  if (evening_ != nullptr) {
    const auto shown = static_cast<std::size_t>(std::ranges::find(open, test) - open.begin());
    return evening_report(context_, *evening_, run_, shown, rows_beside("\n\n")) + notice_;
  }
  if (test == nullptr) {
    const ReportOptions options{context_.use_color(), false, context_.columns(), false};
    return write_report(Format::text, run_, course_, options) + done_line() + notice_;
  }
  return story_of(*test, progress_of_task()) + notice_;
}

std::string WatchScreen::progress_of_task() const {
  const auto passed = static_cast<std::size_t>(
      std::ranges::count(tests_of(run_), Verdict::pass, &TestResult::verdict));
  const std::size_t all = passed + open_tests(run_).size();
  return say("watch.progress", label_, passed, all, on_screen_->id) + "\n";
}

std::string WatchScreen::done_line() const {
  const Task* const after = task_after();
  if (after == nullptr) return say("watch.all-done", label_) + "\n";
  return say("watch.done", label_, after->id, after->title) + "\n";
}

std::size_t WatchScreen::page_size() const { return static_cast<std::size_t>(rows_beside("\n")); }

std::size_t WatchScreen::columns() const { return static_cast<std::size_t>(context_.columns()); }

// The number of rows that remain after `lines`, the list of keys and the cursor's row.
int WatchScreen::rows_beside(const std::string& lines) const {
  const auto taken = wrap(lines + "\n" + say("watch.keys"), columns()).size() + 1;
  return std::max(context_.rows() - static_cast<int>(taken), 4);
}

void WatchScreen::draw(View view) {
  view_ = view;
  std::string text = message_;
  if (view == View::story) text = story();
  if (view == View::list) text = page_of_tests(told(run_), listed_from_, page_size(), columns());
  const std::string keys = Paint(context_.use_color()).calm(say("watch.keys"));
  text = view == View::checking
             ? say("watch.checking", label_) + "\n"
             : wrap_screen(text, columns()) + "\n" + wrap_screen(keys, columns());
  clear_progress();
  fmt::print("{}{}", is_dumb_terminal() ? "\n" : "\033[H\033[2J", text);
  std::fflush(stdout);
}

}  // namespace grader
