// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/encoding.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_intake.hpp>
#include <grader/engine/class/dependencies.hpp>
#include <grader/engine/class/guessed_encodings.hpp>
#include <grader/engine/class/hints_taken.hpp>
#include <grader/engine/class/judge_class.hpp>
#include <grader/engine/class/other_tests.hpp>
#include <grader/engine/judge/score.hpp>
#include <grader/engine/os/file_lock.hpp>
#include <grader/engine/submission/code_page_repair.hpp>
#include <grader/engine/submission/stamp.hpp>
#include <grader/engine/teacher/teacher.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/told.hpp>

#include <algorithm>
#include <map>

namespace grader {
namespace fs = std::filesystem;
namespace {

bool has_fault(const TaskResult& task) {
  return std::any_of(task.tests.begin(), task.tests.end(),
                     [](const TestResult& test) { return test.verdict == Verdict::grader_error; });
}

bool has_unreadable_text(const RunResult& run) {
  return std::ranges::any_of(
      tests_of(run), [](const TestResult* test) { return has(test->message, utf8_replacement); });
}

// The assignment may have lost a task since.
void keep_current_tasks(const Fingerprints& asked, Judgement& kept) {
  std::erase_if(kept.tasks, [&](const auto& task) {
    return !asked.contains(task.first) || asked.at(task.first) != task.second;
  });
  for (LabResult& lab : kept.run.labs)
    std::erase_if(lab.tasks, [&](const TaskResult& task) { return !kept.tasks.contains(task.id); });
  std::erase_if(kept.run.labs, [](const LabResult& lab) { return lab.tasks.empty(); });
  std::erase_if(kept.hidden_failures, [&](const auto& test) {
    return !kept.tasks.contains(test.first.substr(0, test.first.find('.')));
  });
}

// The tasks of both, in the course's order.
void join(const RunResult& kept, RunResult& fresh) {
  for (const LabResult& lab : kept.labs) {
    const auto same = std::ranges::find(fresh.labs, lab.id, &LabResult::id);
    if (same == fresh.labs.end()) {
      fresh.labs.push_back(lab);
      continue;
    }
    same->tasks.insert(same->tasks.end(), lab.tasks.begin(), lab.tasks.end());
    std::ranges::sort(same->tasks, {}, &TaskResult::id);
  }
  std::ranges::sort(fresh.labs, {}, &LabResult::id);
  fresh.base.insert(kept.base.begin(), kept.base.end());
}

// After --public-only, the public tests alone decide a task that is all or nothing.
Course without_tests(const Course& whole, const Request& request,
                     const std::set<std::string>& dropped) {
  Course course = whole;
  const auto is_left_out = [&](const Test& test) {
    const bool is_asked = std::ranges::count(request.tests, test.id, &Test::id) > 0;
    return dropped.contains(test.id) || (!is_asked && whole.task_of(test).is_all_or_nothing);
  };
  for (Lab& lab : course.labs) std::erase_if(lab.tests, is_left_out);
  return course;
}

class ClassJudge {
 public:
  ClassJudge(const Course& course, const Request& request, fs::path records, JudgeOne judge_one,
             const ClassPlan& plan)
      : course_(course),
        counted_(without_tests(course, request, plan.dropped)),
        plan_(plan),
        request_(request),
        records_(std::move(records)),
        judge_one_(std::move(judge_one)),
        asked_(dependencies(course, request)),
        lab_(graded_lab(course, request, nullptr)) {}

  void forget(const HandedIn& submission) {
    forgotten_.insert(fingerprint_of(take_in_one(course_, request_.tests, nullptr, submission)));
  }

  JudgedHandedIn result_of(const HandedIn& submission) {
    const fs::path record = records_ / (submission.key() + ".json");
    Submission taken = take_in_one(course_, request_.tests, plan_.assignment, submission);
    const bool is_forgotten = forgotten_.contains(fingerprint_of(taken));
    const std::string fingerprint = identify_and_decode(taken);
    JudgedHandedIn judged{submission, read_judgement(record), true};
    const bool is_readable_now =
        fingerprint_of(taken) != fingerprint && has_unreadable_text(judged.judgement.run);
    if (judged.judgement.submission != fingerprint || is_forgotten || is_readable_now)
      judged.judgement = {};
    if (taken.refusal.empty() && taken.refused_tasks.empty()) judged.files = taken.files;
    if (plan_.assignment != nullptr) {
      judged.written = std::move(taken.written);
      store_copies(judged.written, records_ / "answers");
    }
    keep_current_tasks(asked_, judged.judgement);
    Request request = request_;
    std::erase_if(request.tests,
                  [&](const Test* test) { return judged.judgement.tasks.contains(test->task); });
    if (!request.tests.empty()) {
      judged.is_kept = false;
      if (const auto twin = twins_.find(fingerprint); twin != twins_.end()) {
        judged.judgement = twin->second;
      } else {
        const RunResult whole = judge_one_(request, taken);
        auto hidden = hidden_failures(course_, whole);
        hidden.merge(judged.judgement.hidden_failures);
        RunResult fresh = told(whole);
        join(judged.judgement.run, fresh);
        judged.judgement = {fingerprint, without_faults(fresh), std::move(fresh), -1, hidden};
      }
      judged.judgement.hints = taken.refusal.empty() ? hints_in(submission) : -1;
      write_judgement(record, judged.judgement);
      judged.judgement = read_judgement(record);  // as a later run will find it
    }
    if (judged.judgement.tasks == asked_) twins_.emplace(fingerprint, judged.judgement);
    RunResult& run = judged.judgement.run;
    run.receipt = taken.receipt;  // the same texts may have come under other names
    run = told(run);
    for (LabResult& lab : run.labs)
      for (TaskResult& task : lab.tasks)
        std::erase_if(task.tests, [&](const TestResult& test) { return !counted_.test(test.id); });
    score(counted_, run);
    run.exit = exit_code_for(course_, run);
    judged.stamp = taken.stamp.empty() ? submission.stamp : taken.stamp;
    if (!judged.stamp.empty()) note_other_tests(course_, own_stamp(), judged);
    return judged;
  }

 private:
  // Returns the fingerprint from before --encoding applies, so the flag makes no upload new.
  std::string identify_and_decode(Submission& taken) const {
    const std::string guessed = guessed_encoding(taken, plan_.published);
    taken = decoded_for_display(std::move(taken), guessed);
    std::string fingerprint = fingerprint_of(taken);
    taken = decoded_for_display(std::move(taken), plan_.encoding);
    return fingerprint;
  }

  const std::string& own_stamp() {
    std::set<const Lab*> labs;
    for (const Test* test : request_.tests) labs.insert(&course_.lab_of(course_.task_of(*test)));
    if (stamp_.empty()) stamp_ = stamp_for(course_, labs);
    return stamp_;
  }

  int hints_in(const HandedIn& submission) const {
    int hints = -1;
    for (const Upload& upload : submission.uploads)
      hints = std::max(hints, hints_taken(lab_, upload.path));
    return hints;
  }

  Fingerprints without_faults(const RunResult& run) const {
    Fingerprints whole;
    for (const LabResult& lab : run.labs)
      for (const TaskResult& task : lab.tasks)
        if (!has_fault(task)) whole[task.id] = asked_.at(task.id);
    return whole;
  }

  const Course& course_;
  const Course counted_;
  const ClassPlan& plan_;
  const Request& request_;
  const fs::path records_;
  const JudgeOne judge_one_;
  const Fingerprints asked_;
  const Lab lab_;
  std::string stamp_;                       // empty until it is needed
  std::map<std::string, Judgement> twins_;  // by the submission's fingerprint
  std::set<std::string> forgotten_;         // fingerprints
};

}  // namespace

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

std::vector<JudgedHandedIn> judge_class(const Course& course, const Request& request,
                                        const std::vector<HandedIn>& submissions,
                                        const fs::path& records, const JudgeOne& judge_one,
                                        const ClassProgress& tell, const ClassPlan& plan) {
  fs::create_directories(records);
  const FileLock lock(records / "lock");
  ClassJudge judge(course, request, records, judge_one, plan);
  for (const HandedIn& submission : submissions)
    if (plan.again.contains(submission.key())) judge.forget(submission);
  std::vector<JudgedHandedIn> all;
  for (const HandedIn& submission : submissions) {
    all.push_back(judge.result_of(submission));
    tell(all.back(), all.size(), submissions.size());
  }
  return all;
}

}  // namespace grader
