// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/starters/task_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/capsules.hpp>
#include <grader/engine/judge/gate.hpp>
#include <grader/engine/judge/submission_build.hpp>

#include <algorithm>
#include <iterator>
#include <utility>

namespace grader {
namespace {

const TestResult* first_unbuilt(const TaskResult& task) {
  for (const TestResult& test : task.tests)
    if (test.verdict == Verdict::build) return &test;
  return nullptr;
}

std::ptrdiff_t count_never_run(const TaskResult& task) {
  return std::count_if(task.tests.begin(), task.tests.end(), [](const TestResult& test) {
    return test.verdict == Verdict::build || test.verdict == Verdict::refused ||
           test.verdict == Verdict::grader_error;
  });
}

bool misses_definition(const TaskResult& task) {
  return std::any_of(task.tests.begin(), task.tests.end(), [](const TestResult& test) {
    return test.verdict == Verdict::build &&
           (has(test.message, "undefined reference") || has(test.message, "undefined symbol"));
  });
}

bool has_failure(const TaskResult& task) {
  return std::any_of(task.tests.begin(), task.tests.end(), [](const TestResult& test) {
    return test.verdict != Verdict::pass && test.verdict != Verdict::skipped;
  });
}

// Should the later attempt to build the task replace the earlier one? It should if it loses no
// points and more tests have run. If equally many have run, it should if the compiler has reached a
// different error in the task's own files, because the learner sees that error locally.
bool is_improvement(const Task& task, const TaskResult& later, const TaskResult& earlier) {
  if (later.score.rounded() < earlier.score.rounded()) return false;
  if (count_never_run(later) != count_never_run(earlier))
    return count_never_run(later) < count_never_run(earlier);
  const TestResult* const error = first_unbuilt(later);
  return error != nullptr && error->failure && error->message != first_unbuilt(earlier)->message &&
         std::any_of(task.files.begin(), task.files.end(),
                     [&](const std::string& file) { return error->compiler_file.ends_with(file); });
}

}  // namespace

// Returns up to three sets of tasks whose code is taken from the learner: the earlier tasks of this
// lab that have not failed, all earlier tasks that have not failed, and all other tasks handed in.
// The smallest set comes first, so that a mistake in another task is less likely to cost points a
// second time.
std::vector<TaskIds> own_bases(const TaskIds& handed, const std::string& task,
                               const TaskIds& failed) {
  std::vector<TaskIds> bases(3);
  for (const std::string& other : handed) {
    const bool is_sound_and_earlier = other < task && !failed.contains(other);
    const bool is_of_same_lab = other.front() == task.front();
    if (is_sound_and_earlier && is_of_same_lab) bases[0].insert(other);
    if (is_sound_and_earlier) bases[1].insert(other);
    if (other != task) bases[2].insert(other);
  }
  std::erase(bases, TaskIds());
  bases.erase(std::unique(bases.begin(), bases.end()), bases.end());
  return bases;
}

SubmissionBuild::SubmissionBuild(const Course& course, Request request,
                                 const Submission& submission, const std::filesystem::path& folder,
                                 const Progress& progress, RunResult& run)
    : starters_(over_starters(course, {})),
      files_(submission.files),
      for_linking_(submission.for_linking),
      request_(std::move(request)),
      progress_(progress),
      run_(run) {
  files_.insert(starters_.begin(), starters_.end());
  mirror_course(course.root, folder, &files_, course.syllabus.hidden_files);
  copy_ = load_course(folder);
  // Only the private tests are copied from the syllabus. The teacher's points are left out, because
  // they must not affect a verdict.
  add_private_tests(copy_, course.syllabus);
  for (const Test*& test : request_.tests) test = copy_.test(test->id);
  request_.is_untrusted = true;
  request_.keep_capsules = false;
  request_.is_being_edited = false;
  request_.tree = Tree::labs;
  const Lab& last = copy_.lab_of(copy_.task_of(*request_.tests.back()));
  request_.base = has_solutions(copy_, last) ? Base::solutions : Base::labs;
  run_.asked_base = to_string(request_.base);
  for (const Lab& lab : copy_.labs) {
    const std::string prefix = "labs/" + lab.folder + "/";
    const auto handed = submission.files.lower_bound(prefix);
    if (handed == submission.files.end() || !handed->first.starts_with(prefix)) continue;
    if (lab.id < last.id) note_refused(lab);
    for (const Task& task : lab.tasks) {
      if (has_stub(copy_, task)) failed_.insert(task.id);
      if (is_begun(copy_, task, files_, starters_)) handed_.insert(task.id);
    }
  }
}

// judge() runs the gate (the check for forbidden code) only on the labs that it judges. Their code
// may include files of earlier labs, so those files are checked here.
void SubmissionBuild::note_refused(const Lab& lab) {
  for (const GateFinding& finding : gate(copy_, lab, Tree::labs, GateScope::all_files))
    if (refused_.emplace(finding.file, lab.id).second && request_.base == Base::labs)
      run_.receipt.notes.push_back(
          say("intake.earlier-refused", finding.file, finding.line, say("gate." + finding.rule)));
}

// judge() replaces refused files with starters, so the files are rewritten before each attempt.
void SubmissionBuild::put_files(const Request& request, bool has_units) const {
  Texts files = files_;
  if (!has_units)
    std::erase_if(files, [&](auto& file) { return for_linking_.contains(file.first); });
  for (const auto& [place, lab] : refused_) {
    const auto is_of_lab = [&, id = lab](const Test* test) {
      return copy_.lab_of(copy_.task_of(*test)).id == id;
    };
    if (std::none_of(request.tests.begin(), request.tests.end(), is_of_lab)) files.erase(place);
  }
  files.insert(starters_.begin(), starters_.end());
  put_learners(copy_.root, files);
}

std::vector<TaskResult> SubmissionBuild::attempt(const TaskIds& tasks, const TaskIds& own,
                                                 bool has_units) {
  Request request = request_;
  request.own_tasks = own;
  std::erase_if(request.tests, [&](const Test* test) { return !tasks.contains(test->task); });
  return attempt(request, has_units);
}

std::vector<TaskResult> SubmissionBuild::attempt(const Request& request, bool has_units) {
  put_files(request, has_units);
  RunResult part = judge(copy_, request, progress_);
  run_.build_ms += part.build_ms;
  run_.run_ms += part.run_ms;
  run_.base.merge(part.base);
  std::vector<TaskResult> results;
  for (LabResult& lab : part.labs) {
    for (LabResult& whole : run_.labs)
      if (whole.id == lab.id && whole.added_files.size() < lab.added_files.size())
        whole.added_files = lab.added_files;
    std::move(lab.tasks.begin(), lab.tasks.end(), std::back_inserter(results));
  }
  return results;
}

std::vector<TaskResult> SubmissionBuild::attempt_and_link(const TaskIds& tasks,
                                                          const TaskIds& own) {
  std::vector<TaskResult> results = attempt(tasks, own, false);
  TaskIds unlinked;
  for (const TaskResult& result : results)
    if (misses_definition(result)) unlinked.insert(result.id);
  if (unlinked.empty() || for_linking_.empty()) return results;
  for (TaskResult& linked : attempt(unlinked, own, true))
    for (TaskResult& result : results)
      if (result.id == linked.id && linked.score.rounded() >= result.score.rounded())
        result = linked;
  return results;
}

void SubmissionBuild::try_on_own_files(TaskResult& result) {
  if (request_.base != Base::solutions) return;
  for (const TaskIds& own : own_bases(handed_, result.id, failed_)) {
    if (first_unbuilt(result) == nullptr) return;
    TaskResult later = std::move(attempt_and_link({result.id}, own).front());
    if (!is_improvement(*copy_.task(result.id), later, result)) continue;
    result = std::move(later);
    result.own_base.assign(own.begin(), own.end());
  }
}

void SubmissionBuild::note_public_tests(const TaskResult& result) {
  TaskResult open = result;
  std::erase_if(open.tests, [](auto& test) { return test.visibility == Visibility::hidden; });
  if (open.tests.size() == select(copy_, {result.id}, true).size())
    passes_public_[result.id] = !has_failure(open);
}

bool SubmissionBuild::passes_public_tests(const std::string& task) {
  if (!handed_.contains(task) || has_stub(copy_, *copy_.task(task))) return false;
  if (!passes_public_.contains(task)) {
    Request request = request_;
    request.tests = select(copy_, {task}, true);
    note_public_tests(attempt(request, true).front());
  }
  return passes_public_[task];
}

// Retries a task that has data files, such as an attack script, with the learner's own code for the
// earlier tasks that pass. The learner wrote the script against their own Raft. It may not work
// against the reference, because two correct implementations can send different messages.
void SubmissionBuild::try_data_on_own_files(TaskResult& result) {
  const Task& task = *copy_.task(result.id);
  const auto is_wrong = [](const TestResult& test) { return test.verdict == Verdict::wrong; };
  if (request_.base != Base::solutions || !std::ranges::any_of(task.files, is_data_file) ||
      !std::ranges::any_of(result.tests, is_wrong))
    return;
  TaskIds own;
  for (const std::string& used : task.uses)
    if (used.front() == task.id.front() && passes_public_tests(used)) own.insert(used);
  if (own.empty()) return;
  const TaskResult later = std::move(attempt_and_link({result.id}, own).front());
  for (std::size_t i = 0; i < result.tests.size(); ++i)
    if (later.tests[i].verdict == Verdict::pass) result.tests[i] = later.tests[i];
}

void SubmissionBuild::judge_tasks(const std::vector<TaskResult*>& tasks) {
  TaskIds ids;
  for (const TaskResult* task : tasks) ids.insert(task->id);
  std::vector<TaskResult> results = attempt_and_link(ids, {});
  for (std::size_t i = 0; i < tasks.size(); ++i) {
    try_on_own_files(results[i]);
    try_data_on_own_files(results[i]);
    note_public_tests(results[i]);
    if (has_failure(results[i])) failed_.insert(results[i].id);
    *tasks[i] = std::move(results[i]);
  }
}

}  // namespace grader
