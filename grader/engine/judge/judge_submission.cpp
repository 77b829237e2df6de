// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/original_course.hpp>
#include <grader/engine/judge/judge_submission.hpp>
#include <grader/engine/judge/score.hpp>
#include <grader/engine/judge/submission_build.hpp>
#include <grader/engine/os/file_lock.hpp>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>

namespace grader {
namespace fs = std::filesystem;
namespace {

using OnResults = std::function<void(const RunResult&)>;

RunResult all_refused(const Course& course, Request request, const std::string& sentence) {
  request.is_untrusted = true;
  request.refusal = sentence;
  return judge(course, request, {});
}

std::vector<TaskResult*> tasks_in(RunResult& run) {
  std::vector<TaskResult*> tasks;
  for (LabResult& lab : run.labs)
    for (TaskResult& task : lab.tasks) tasks.push_back(&task);
  return tasks;
}

void give_all(TaskResult& task, Verdict verdict, const std::string& sentence) {
  for (TestResult& test : task.tests) {
    test.verdict = verdict;
    test.message = sentence;
  }
}

// Each test is TIMEOUT until it is judged.
RunResult not_judged_yet(const Course& course, const Request& request) {
  const std::string sentence = say("intake.not-reached");
  RunResult run = all_refused(course, request, sentence);
  for (TaskResult* task : tasks_in(run)) give_all(*task, Verdict::timeout, sentence);
  return run;
}

void name_missing_files(const Course& course, const Receipt& receipt, TaskResult& result) {
  const Task& task = *course.task(result.id);
  for (const std::string& file : task.files) {
    const std::string place = "labs/" + course.lab_of(task).folder + "/" + file;
    if (std::count(receipt.missing.begin(), receipt.missing.end(), place) == 0) continue;
    for (TestResult& test : result.tests)
      if (test.verdict == Verdict::not_implemented)
        test.message += " " + say("intake.starter-stood-in", place);
  }
}

void rescore(const Course& course, RunResult& run) {
  score(course, run);
  run.exit = exit_code_for(course, run);
}

fs::path strangers_copy_of(const Course& course) { return course.root / "build" / "judge"; }

// `on_results` gets the results so far after each task, if it is set.
RunResult judge_taken(const Course& course, const Request& request, const Submission& submission,
                      const fs::path& folder, const Progress& progress,
                      const OnResults& on_results) {
  RunResult run = submission.refusal.empty() ? not_judged_yet(course, request)
                                             : all_refused(course, request, submission.refusal);
  run.receipt = submission.receipt;
  if (!submission.refusal.empty()) return run;
  std::vector<std::vector<TaskResult*>> batches;
  for (TaskResult* task : tasks_in(run)) {
    if (submission.refused_tasks.contains(task->id))
      give_all(*task, Verdict::refused, submission.refused_tasks.at(task->id));
    else if (on_results || batches.empty())
      batches.push_back({task});
    else
      batches.back().push_back(task);
  }
  if (!batches.empty()) {
    fs::create_directories(folder);
    if (on_results) on_results(run);
    if (!FileLock(folder / "lock", std::try_to_lock).is_held())
      progress("wait", 0, 0, folder.filename().string());
    const FileLock lock(folder / "lock");
    SubmissionBuild build(course, request, submission, folder, progress, run);
    for (const std::vector<TaskResult*>& batch : batches) {
      build.judge_tasks(batch);
      for (TaskResult* task : batch) name_missing_files(course, run.receipt, *task);
      if (on_results) on_results(run);
    }
  }
  rescore(course, run);
  return run;
}

class Watchdog {
 public:
  Watchdog(const Course& course, const TimeLimit& limit, RunResult so_far)
      : so_far_(std::move(so_far)), thread_([&course, &limit, this](const std::stop_token& stop) {
          std::unique_lock lock(mutex_);
          wake_.wait_for(lock, stop, std::chrono::seconds(limit.seconds), [] { return false; });
          if (stop.stop_requested()) return;
          limit.on_reached(stopped_at_limit(course, so_far_, limit.seconds, hung_));
        }) {}

  void note(const RunResult& run) {
    const std::lock_guard lock(mutex_);
    so_far_ = run;
  }

  // Tests run in parallel, so time in which two of them hang counts once.
  void note_hang(std::chrono::milliseconds duration) {
    const std::lock_guard lock(mutex_);
    const auto now = std::chrono::steady_clock::now();
    hung_ += std::min(duration, std::chrono::floor<std::chrono::milliseconds>(now - last_hang_));
    last_hang_ = now;
  }

 private:
  std::chrono::milliseconds hung_{0};
  std::chrono::steady_clock::time_point last_hang_ = std::chrono::steady_clock::now();
  std::mutex mutex_;
  std::condition_variable_any wake_;
  RunResult so_far_;
  std::jthread thread_;  // last: it uses all of the above
};

bool is_not_reached(const TestResult& test) {
  return test.verdict == Verdict::timeout && test.message == say("intake.not-reached");
}

// If only tasks without points or with bonus points were asked for, those are what counts.
bool lacks_counted_task(const std::vector<TaskResult*>& tasks) {
  const auto counts = [](const TaskResult* task) { return task->is_core && !task->max.is_zero(); };
  const bool all_count = std::ranges::none_of(tasks, counts);
  return std::ranges::any_of(tasks, [&](const TaskResult* task) {
    return (all_count || counts(task)) && std::ranges::any_of(task->tests, is_not_reached);
  });
}

}  // namespace

RunResult stopped_at_limit(const Course& course, RunResult run, int limit_s,
                           std::chrono::milliseconds hung) {
  rescore(course, run);
  const bool is_fault =
      lacks_counted_task(tasks_in(run)) && 2 * hung < std::chrono::seconds(limit_s);
  run.receipt.problem = "out-of-time";
  run.receipt.notes.push_back(say(is_fault ? "intake.too-slow" : "intake.out-of-time", limit_s));
  for (TaskResult* task : tasks_in(run))
    for (TestResult& test : task->tests)
      if (is_fault && is_not_reached(test)) test.verdict = Verdict::grader_error;
  rescore(course, run);
  return run;
}

RunResult judge_submission(const Course& course, const Request& request,
                           const Submission& submission, const Progress& progress) {
  return judge_taken(course, request, submission, strangers_copy_of(course), progress, {});
}

RunResult judge_own_package(const Course& course, const Request& request, const fs::path& package,
                            const Progress& progress) {
  const Submission taken =
      take_submission(course, request.tests, {{package.filename().string(), package}});
  return judge_taken(course, request, taken, submit_copy_of(course.root), progress, {});
}

JudgedSubmission judge_submission(const Course& course, const Request& request,
                                  const fs::path& submission, const Progress& progress,
                                  const TimeLimit& limit) {
  std::optional<Watchdog> watchdog;
  OnResults on_results;
  Request watched = request;
  if (limit.seconds > 0) {
    watchdog.emplace(course, limit, not_judged_yet(course, request));
    on_results = [&](const RunResult& run) { watchdog->note(run); };
    watched.on_hang = [&](std::int64_t ms) { watchdog->note_hang(std::chrono::milliseconds(ms)); };
  }
  Submission taken =
      take_submission(course, request.tests, {{submission.filename().string(), submission}});
  RunResult run =
      judge_taken(course, watched, taken, strangers_copy_of(course), progress, on_results);
  return {std::move(run), std::move(taken.left_out)};
}

}  // namespace grader
