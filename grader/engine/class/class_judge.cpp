// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_intake.hpp>
#include <grader/engine/class/class_judge.hpp>
#include <grader/engine/class/dependencies.hpp>
#include <grader/engine/judge/score.hpp>
#include <grader/engine/submission/code_page_repair.hpp>
#include <grader/engine/submission/stamp.hpp>
#include <grader/engine/submission/withheld_hints.hpp>
#include <grader/engine/teacher/teacher.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/told.hpp>

#include <fmt/ranges.h>

#include <algorithm>
#include <cassert>

namespace grader {
namespace fs = std::filesystem;
namespace {

// After --public-only, the public tests alone decide a task.
Course without_tests(const Course& whole, const Request& request,
                     const std::set<std::string>& dropped) {
  Course course = whole;
  const auto is_left_out = [&](const Test& test) {
    const bool is_asked = std::ranges::count(request.tests, test.id, &Test::id) > 0;
    const bool is_of_asked_task = std::ranges::count(request.tests, test.task, &Test::task) > 0;
    return dropped.contains(test.id) || (is_of_asked_task && !is_asked);
  };
  for (Lab& lab : course.labs) std::erase_if(lab.tests, is_left_out);
  return course;
}

void score_counted(const Course& counted, RunResult& run) {
  for (LabResult& lab : run.labs)
    for (TaskResult& task : lab.tasks)
      std::erase_if(task.tests, [&](const TestResult& test) { return !counted.test(test.id); });
  score(counted, run);
}

}  // namespace

ClassJudge::ClassJudge(const ClassPlan& plan, const UploadStore& store, const fs::path& records,
                       std::set<std::string> dropped)
    : plan_(plan),
      store_(store),
      records_(records),
      dropped_(std::move(dropped)),
      counted_(without_tests(plan.course, plan.request, dropped_)),
      reported_(with_withheld_hints(counted_)),
      asked_(dependencies(plan.course, plan.request)),
      reference_(plan.course, plan.request, asked_, records / "cache", plan.judge_one) {
  if (plan.assignment != nullptr)
    for (const WrittenPart& part : plan.assignment->written) parts_.push_back(part.file);
  std::set<const Lab*> labs;
  for (const Test* test : plan.request.tests)
    labs.insert(&plan.course.lab_of(plan.course.task_of(*test)));
  if (!labs.empty()) own_version_ = stamp_for(plan.course, labs);
  digest_ = course_digest();
}

// Too much in here costs only time, so whole files and folders go in.
std::string ClassJudge::course_digest() const {
  const fs::path& root = plan_.course.root;
  const fs::path program = "/proc/self/exe";
  Sha256 hash;
  hash.add(fmt::format("{} {}\n", fs::file_size(program),
                       fs::last_write_time(program).time_since_epoch().count()));
  hash.add(fmt::format("{}\n{}\n{}\n{}\n{}\n{}\n", asked_, dropped_, parts_, plan_.encoding,
                       catalogue_language(), own_version_));
  std::vector<fs::path> files = files_under(root / teacher_folder);
  std::ranges::copy(files_under(root / "grader/report/messages"), std::back_inserter(files));
  if (fs::exists(root / syllabus_file)) files.push_back(root / syllabus_file);
  for (const Lab& lab : counted_.labs) {
    files.push_back(root / "labs" / lab.folder / "lab.json");
    for (const Task& task : lab.tasks)
      hash.add(
          fmt::format("{} {} {} {}\n", task.id, task.points, task.is_core, task.is_all_or_nothing));
    for (const Test& test : lab.tests)
      hash.add(fmt::format("{} {} {}\n", test.id, test.weight, test.rule));
  }
  for (const fs::path& file : files) hash.add(file.filename().string() + "\n" + read_text(file));
  return hash.hex();
}

// The tests are worth what a submission gets that passes all that can run here.
Scale ClassJudge::scale() const {
  RunResult perfect;
  for (const Test* test : plan_.request.tests) {
    if (perfect.labs.empty()) perfect.labs.emplace_back();
    std::vector<TaskResult>& tasks = perfect.labs.back().tasks;
    if (std::ranges::count(tasks, test->task, &TaskResult::id) == 0)
      tasks.emplace_back().id = test->task;
    TestResult& result =
        std::ranges::find(tasks, test->task, &TaskResult::id)->tests.emplace_back();
    const bool runs =
        is_test_here(plan_.course, *test) && is_judged_here(*test, plan_.request.sanitize);
    result.id = test->id;
    result.verdict = runs ? Verdict::pass : Verdict::skipped;
  }
  score_counted(counted_, perfect);
  Scale scale;
  if (!perfect.labs.empty()) scale.tests = Hundredths::of(perfect.labs.back().max);
  if (plan_.assignment != nullptr)
    for (const WrittenPart& part : plan_.assignment->written)
      scale.parts.push_back({part.file, Hundredths::of(part.points)});
  return scale;
}

fs::path ClassJudge::cache_of(const std::string& stamp) const {
  return records_ / "cache/assessments" / (stamp + ".json");
}

const Assessment& ClassJudge::assess(const std::string& stamp, bool is_judged) {
  const auto known = assessments_.find(stamp);
  if (known != assessments_.end() && (known->second.is_judged || !is_judged)) return known->second;
  const StoredUpload& upload = store_.all().at(stamp);
  if (upload.is_stand_in) {
    std::optional<Assessment> old = read_assessment(store_.folder_of(stamp) / stand_in_file);
    if (!old) throw UsageError(say("class.bad-upload", store_.folder_of(stamp).string()));
    old->answers = answer_digests(old->files, parts_);
    return assessments_[stamp] = std::move(*old);
  }
  std::optional<Assessment> cached = read_assessment(cache_of(stamp));
  const bool was_judged = cached && cached->is_judged;
  if (cached && cached->course == digest_ && (was_judged || !is_judged))
    return assessments_[stamp] = std::move(*cached);
  Assessment fresh = assess_anew(upload, is_judged, was_judged);
  if (is_judged && !fresh.tested) return assessments_[stamp] = std::move(fresh);
  write_text(cache_of(stamp), stored_form(fresh));
  return assessments_[stamp] = read_assessment(cache_of(stamp)).value();  // as later runs find it
}

Assessment ClassJudge::assess_anew(const StoredUpload& upload, bool is_judged, bool was_judged) {
  const Course& course = plan_.course;
  Submission taken = take_in_stored(course, plan_.request.tests, plan_.assignment, upload,
                                    store_.folder_of(upload.stamp));
  Assessment assessment;
  assessment.course = digest_;
  assessment.fingerprint = fingerprint_of(taken);
  assessment.answers = answer_digests(taken.written, parts_);  // so --encoding changes no grade
  taken = decoded_for_display(std::move(taken), plan_.encoding);
  assessment.verdicts = fingerprint_of(taken) + ".json";
  if (!parts_.empty()) assessment.files = std::move(taken.written);
  store_copies(assessment.files, records_ / "answers");
  if (!is_judged) return assessment;
  Judgement judgement = judgement_of(taken, upload.stamp, was_judged);
  judgement.run.receipt = taken.receipt;  // the same texts may have come under other names
  RunResult run = told(judgement.run);
  score_counted(counted_, run);
  run.exit = exit_code_for(course, run);
  reference_.confirm(run);
  if (!taken.stamp.empty())
    assessment.with_other_tests = note_other_tests(course, {taken.stamp, own_version_}, run);
  add_verdicts(reported_, run, dropped_, assessment);
  for (const TestResult* test : tests_of(run))
    assessment.hidden_failures += judgement.hidden_failures[test->id];
  assessment.has_version =
      !taken.stamp.empty() || run.labs.empty() || assessment.review == "nothing-found";
  if (upload.superseded.empty()) return assessment;
  const std::string replaced = say("class.superseded", fmt::join(upload.superseded, ", "));
  assessment.note = without_margins(assessment.note + " " + one_line(replaced));
  // A last attempt that lacks files may have been meant to add to the one before.
  if (assessment.review.empty() && !run.receipt.missing.empty()) assessment.review = "ambiguous";
  return assessment;
}

Judgement ClassJudge::judgement_of(const Submission& submission, const std::string& stamp,
                                   bool was_judged) {
  const fs::path file = records_ / "cache/verdicts" / (fingerprint_of(submission) + ".json");
  Judgement kept = read_judgement(file);
  keep_tasks(asked_, kept);
  Request request = plan_.request;
  std::erase_if(request.tests, [&](const Test* test) { return kept.tasks.contains(test->task); });
  if (!request.tests.empty() || (!was_judged && !asked_.empty())) newly_judged_.insert(stamp);
  if (request.tests.empty()) return kept;
  const RunResult whole = plan_.judge_one(request, submission);
  add_tasks(asked_, told(whole), kept);
  kept.hidden_failures.merge(hidden_failures(plan_.course, whole));
  write_judgement(file, kept);
  return read_judgement(file);  // as later runs find it
}

// Other uploads with the same files are forgotten too. The verdicts go last, so that no assessment
// outlives them if the run is stopped.
void ClassJudge::forget(const std::set<std::string>& stamps) {
  if (stamps.empty()) return;
  std::set<std::string> verdicts;
  for (const std::string& stamp : stamps)
    if (!store_.all().at(stamp).is_stand_in) verdicts.insert(assess(stamp, false).verdicts);
  for (const auto& [stamp, upload] : store_.all()) {
    if (upload.is_stand_in || !verdicts.contains(assess(stamp, false).verdicts)) continue;
    fs::remove(cache_of(stamp));
    assessments_.erase(stamp);
  }
  for (const std::string& file : verdicts) fs::remove(records_ / "cache/verdicts" / file);
}

Lab graded_lab(const Course& course, const Request& request, const Assignment* assignment) {
  Lab lab;
  if (assignment != nullptr) lab.id = assignment->name;
  if (request.tests.empty()) return lab;  // only a written answer is asked for
  const Lab& first = course.lab_of(course.task_of(*request.tests.front()));
  const Lab& last = course.lab_of(course.task_of(*request.tests.back()));
  if (assignment == nullptr && &first == &last) return first;
  if (assignment == nullptr) lab.id = first.id + "-" + last.id;
  for (const Lab& part : course.labs) {
    if (part.id < first.id || part.id > last.id) continue;
    lab.tasks.insert(lab.tasks.end(), part.tasks.begin(), part.tasks.end());
    lab.tests.insert(lab.tests.end(), part.tests.begin(), part.tests.end());
  }
  return lab;
}

}  // namespace grader
