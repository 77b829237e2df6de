// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade watch: judges anew whenever a file is saved, and shows the next test that does not pass.
//
// At the start and after each save comes a preview of the test on screen, and of the next ones
// (watch_previews.hpp). Then comes the whole task, which alone is recorded. The later steps use
// idle time: they build ahead, and look for undefined behaviour. This file decides which step is
// due and what interrupts it; watch_screen.hpp has what is shown.
#include <grader/cli/arguments.hpp>
#include <grader/cli/context.hpp>
#include <grader/cli/progress.hpp>
#include <grader/cli/raw_terminal.hpp>
#include <grader/cli/watch_previews.hpp>
#include <grader/cli/watch_screen.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/translation.hpp>
#include <grader/engine/build/build_lock.hpp>
#include <grader/engine/judge/diagnosis.hpp>
#include <grader/engine/os/foreground.hpp>
#include <grader/engine/os/interruption.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/os/own_children.hpp>
#include <grader/engine/tools/watch.hpp>
#include <grader/gradebook/progress.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/terminal/focus.hpp>

#include <unistd.h>

#include <algorithm>
#include <deque>
#include <memory>

namespace grader {
namespace {

// After giving way, `watch` lets the other command run its tests too. It waits no longer than this,
// since the command may be one that never ends, such as `join`.
constexpr int pauses_max = 100;
constexpr int pause_ms = 300;

struct WatchOptions {
  std::vector<std::string> what;
  bool wants_polling = false;
};

bool ends_watch(const WatchEvent& event) {
  constexpr char control_d = 4;
  return event.kind == WatchEvent::Kind::closed || event.key == 'q' || event.key == control_d;
}

class WatchLoop {
 public:
  WatchLoop(Context& context, const WatchOptions& options)
      : context_(context),
        course_(context.course()),
        wants_polling_(options.wants_polling),
        screen_(context, options.what),
        previews_(course_),
        files_(folders_to_watch(course_, screen_.tests()), wants_polling_) {}

  // Returns when the learner has had enough.
  void run() {
    const RawTerminal terminal(STDIN_FILENO);
    for (;;) {
      for (; !events_.empty(); events_.pop_front()) {
        if (ends_watch(events_.front())) return clear_progress();
        obey(events_.front());
      }
      if (due_ == Step::none)
        events_.push_back(files_.wait(STDIN_FILENO));
      else if (os::has_foreground(course_.root) && (is_idle_step() || pauses_left_-- > 0))
        take_event(pause_ms);
      else
        take_step();
    }
  }

 private:
  // In the order in which they become due. The sanitizer comes last, because its build is slowest.
  enum class Step { preview, whole, next_preview, assertions, next_task, sanitizer, none };

  bool is_idle_step() const { return due_ > Step::whole; }

  void take_event(int patience_ms) {
    if (const auto event = files_.wait_for(STDIN_FILENO, patience_ms)) enqueue(events_, *event);
  }

  bool has_save() const {
    return std::ranges::count(events_, WatchEvent::Kind::changed, &WatchEvent::kind) > 0;
  }

  void obey(const WatchEvent& event) {
    pauses_left_ = 0;
    saved_.insert(saved_.end(), event.files.begin(), event.files.end());
    if (event.kind == WatchEvent::Kind::changed || event.key == 'r') due_ = Step::preview;
    if (due_ == Step::preview) return;  // no key was meant for the screen that comes next
    if (event.kind == WatchEvent::Kind::resized) screen_.redraw();
    if (event.key == 'h') screen_.hint();
    if (due_ == Step::whole) return;
    if (event.key == 'l') screen_.list();
    if (event.key != 'n') return;
    due_ = screen_.next() ? Step::preview : Step::next_preview;
    if (due_ == Step::preview)
      files_ = FileWatch(folders_to_watch(course_, screen_.tests()), wants_polling_);
  }

  // What does not stop the step waits for its end, as `n` and `l` wait for the whole task.
  os::Stop urgency_of(const WatchEvent& event) const {
    if (ends_watch(event) || is_idle_step()) return os::Stop::all_work;
    const bool is_save = event.kind == WatchEvent::Kind::changed;
    // The next preview needs the same given code as this one.
    if (due_ == Step::preview) return is_save ? os::Stop::outdated_work : os::Stop::nothing;
    return is_save || event.key == 'h' || event.key == 'r' ? os::Stop::all_work : os::Stop::nothing;
  }

  // It runs on the thread of an Interruption. The main thread reads events_ only after that ends.
  os::Stop what_to_stop() {
    take_event(0);
    if (is_idle_step() && os::has_foreground(course_.root)) return os::Stop::all_work;
    if (is_asked_to_give_way(course_.root / "build" / build_folder(Sanitize::none))) {
      pauses_left_ = pauses_max;
      return os::Stop::all_work;
    }
    os::Stop stop = os::Stop::nothing;
    for (const WatchEvent& event : events_) stop = std::max(stop, urgency_of(event));
    return stop;
  }

  void take_step() {
    pauses_left_ = 0;
    try {
      if (due_ == Step::preview)
        preview();
      else if (due_ == Step::whole)
        judge_whole();
      else if (due_ == Step::assertions)
        recheck(Recheck::library_assertions);
      else if (due_ == Step::sanitizer)
        recheck(Recheck::address_sanitizer);
      else
        build_next();
      due_ = static_cast<Step>(static_cast<int>(due_) + 1);
    } catch (const os::Interrupted&) {  // the step stays due
      os::end_strays();
      if (pauses_left_ > 0) progress_line(context_)("wait", 0, 0, build_folder(Sanitize::none));
    } catch (const UsageError& error) {  // a file is gone: it may come back
      screen_.show_message(translated(error.what()));
      due_ = Step::none;
    } catch (const CourseError&) {  // some editors remove a file for a moment when they save it
      take_event(300);
      if (!has_save()) throw;
    }
  }

  // Throws if a file was saved meanwhile, since the result may be of neither text.
  RunResult judge_until_interrupted(const Request& request) {
    const os::Foreground foreground(course_.root);
    RunResult run;
    {
      const os::Interruption interruption([this] { return what_to_stop(); });
      run = judge(course_, request, progress_line(context_));
      const TestResult* const failure = request.is_preview ? nullptr : most_direct_failure(run);
      // The search for the cause compiles again, so a crash that no preview has found comes first.
      if (failure != nullptr && is_failure_unknown_ && is_unexplained_crash(*failure))
        screen_.show_preview(run);
      if (failure != nullptr) check_library_use(course_, request, run, progress_line(context_));
    }
    take_event(0);
    if (has_save()) throw os::Interrupted();
    return run;
  }

  void preview() {
    screen_.show_checking();
    preview_began_ = std::filesystem::file_time_type::clock::now();
    auto tests = previews_.first(screen_.tests(), screen_.test_on_screen());
    while (!tests.empty() && passes_preview(tests)) tests = previews_.next(screen_.tests());
    is_failure_unknown_ = tests.empty();
  }

  bool passes_preview(const std::vector<const Test*>& tests) {
    Request request;
    request.tests = tests;
    request.is_preview = true;
    request.stops_early = true;
    request.saved = saved_;
    RunResult run = judge_until_interrupted(request);
    saved_.clear();
    drop_keys(STDIN_FILENO);  // what was typed meanwhile was not meant for this screen
    std::erase_if(events_, [](const WatchEvent& event) { return !ends_watch(event); });
    const bool has_passed = open_tests(run).empty();
    previews_.note(run);
    screen_.show_preview(std::move(run));
    return has_passed;
  }

  // If the tests that are cheap to build find a failure, it is shown as one more preview.
  void judge_whole() {
    Request request;
    request.tests = screen_.tests();
    request.stops_early = is_failure_unknown_;
    const Fingerprints files = fingerprints(course_, request.tests);
    RunResult run = judge_until_interrupted(request);
    previews_.note(run);
    is_failure_unknown_ = false;
    if (tests_of(run).size() < request.tests.size()) {
      screen_.show_preview(std::move(run));
      throw os::Interrupted();
    }
    std::string notice = record_run(course_.root, run, files);
    screen_.show_run(std::move(run), std::move(notice));
  }

  // One compiler leaves the machine to the learner.
  Request idle_request(std::vector<const Test*> tests) const {
    Request request;
    request.tests = std::move(tests);
    request.jobs = 1;
    request.kept_since = preview_began_;
    return request;
  }

  void recheck(Recheck check) {
    const Request request = idle_request(screen_.tests_to_recheck());
    if (request.tests.empty() || !is_recheck_wanted()) return;
    std::optional<RunResult> found;
    {
      const os::Interruption interruption([this] { return what_to_stop(); });
      found = find_undefined(course_, request, screen_.whole_run(), check, [](auto&&...) {});
    }
    take_event(0);
    if (has_save()) throw os::Interrupted();
    if (found)
      screen_.show_undefined(std::move(*found));
    else if (check == Recheck::address_sanitizer)
      screen_.note_rechecked();
  }

  // What the next save needs, or what `n` needs.
  void build_next() {
    const Task* const task = screen_.task_ahead();
    const auto tests = task != nullptr ? course_.tests_of(*task) : std::vector<const Test*>();
    const os::Interruption interruption([this] { return what_to_stop(); });
    try {
      if (due_ == Step::next_preview) {
        for (const auto& preview : previews_.likely(screen_.tests(), screen_.test_on_screen()))
          build_tests_ahead(preview, true);
        return;
      }
      if (task == nullptr) return;
      build_tests_ahead({tests.front()}, true);
      build_tests_ahead(tests, false);
    } catch (const std::exception&) {  // it fails again when it is needed, and says why then
    }
  }

  void build_tests_ahead(std::vector<const Test*> tests, bool is_preview) const {
    Request request = idle_request(std::move(tests));
    request.is_preview = is_preview;
    build_ahead(course_, request);
  }

  Context& context_;
  const Course& course_;
  const bool wants_polling_;
  WatchScreen screen_;
  PreviewPlan previews_;
  FileWatch files_;
  std::filesystem::file_time_type preview_began_;
  Step due_ = Step::preview;
  bool is_failure_unknown_ = false;  // all previews since the last save have passed
  int pauses_left_ = 0;
  std::deque<WatchEvent> events_;
  std::vector<std::filesystem::path> saved_;  // since the last preview
};

void watch(Context& context, const WatchOptions& options) {
  if (!context.is_interactive()) throw UsageError(say("watch.no-terminal"));
  os::become_subreaper();
  never_ask_to_give_way();
  WatchLoop(context, options).run();
}

}  // namespace

void add_watch(Arguments& arguments, Context& context) {
  const auto options = std::make_shared<WatchOptions>();
  arguments.verb("watch", say("watch.about"))
      .example(say("watch.example"))
      .operand("what", options->what, say("watch.what"), "[WHAT...]")
      .flag("--poll", options->wants_polling, say("watch.poll"))
      .action([&context, options] { watch(context, *options); });
}

}  // namespace grader
