// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/dependencies.hpp>
#include <grader/engine/class/hints_taken.hpp>
#include <grader/engine/class/judge_class.hpp>
#include <grader/engine/judge/score.hpp>
#include <grader/engine/os/file_lock.hpp>
#include <grader/engine/submission/archive.hpp>
#include <grader/engine/submission/submission.hpp>
#include <grader/report/told.hpp>

#include <algorithm>
#include <map>
#include <set>

namespace grader {
namespace fs = std::filesystem;
namespace {

struct TakenIn {
  std::string fingerprint;
  std::string refusal;  // why it is not judged; empty if it is
};

TakenIn refused_for(const std::string& reason) {
  Sha256 hash;
  hash.add("refused\n" + reason);
  return {hash.hex(), reason};
}

// Whatever is wrong with one submission is said in its row, and the others go on.
TakenIn take_in_one(const Course& course, const Lab& lab, const fs::path& submission) {
  try {
    Sha256 hash;
    for (const auto& [place, text] : read_submission(course, {&lab}, submission).files) {
      hash.add(place + "\n" + std::to_string(text.size()) + "\n");
      hash.add(text);
    }
    return {hash.hex(), ""};
  } catch (const CourseError&) {  // ours, or the machine's
    throw;
  } catch (const std::exception& error) {
    return refused_for(error.what());
  }
}

// The files that the asked tasks are about: "src/patina/box.hpp".
std::set<std::string> files_asked(const Course& course, const Request& request) {
  std::set<std::string> files;
  for (const Test* test : request.tests)
    for (const std::string& file : course.task_of(*test).files) files.insert(file);
  return files;
}

bool has_fault(const TaskResult& task) {
  return std::any_of(task.tests.begin(), task.tests.end(),
                     [](const TestResult& test) { return test.verdict == Verdict::grader_error; });
}

// The tasks of `fresh`, and those others of `kept` that are still asked for, in the course's order.
void join(const Fingerprints& asked, const RunResult& kept, RunResult& fresh) {
  if (kept.labs.empty()) return;
  std::vector<TaskResult>& tasks = fresh.labs.front().tasks;
  const auto by_id = [](const TaskResult& a, const TaskResult& b) { return a.id < b.id; };
  for (const TaskResult& task : kept.labs.front().tasks) {
    const bool is_fresh = std::any_of(tasks.begin(), tasks.end(),
                                      [&](const TaskResult& other) { return other.id == task.id; });
    if (!is_fresh && asked.contains(task.id)) tasks.push_back(task);
  }
  std::sort(tasks.begin(), tasks.end(), by_id);
  fresh.base.insert(kept.base.begin(), kept.base.end());
}

class ClassJudge {
 public:
  ClassJudge(const Course& course, const Request& request, fs::path records, JudgeOne judge_one)
      : course_(course),
        request_(request),
        records_(std::move(records)),
        judge_one_(std::move(judge_one)),
        asked_(dependencies(course, request)),
        lab_(course.lab_of(course.task_of(*request.tests.front()))),
        files_(files_asked(course, request)) {}

  JudgedHandedIn result_of(const HandedIn& submission) {
    const fs::path record = records_ / (submission.key() + ".json");
    fs::path path = submission.path;
    TakenIn taken = refusal_of(submission);
    if (taken.refusal.empty()) {
      if (is_named_otherwise(submission)) path = under_its_own_name(submission);
      taken = take_in_one(course_, lab_, path);
    }
    JudgedHandedIn judged{submission, read_judgement(record), true};
    if (judged.judgement.submission != taken.fingerprint) judged.judgement = {};
    Request request = request_;
    std::erase_if(request.tests, [&](const Test* test) {
      const auto known = judged.judgement.tasks.find(test->task);
      return known != judged.judgement.tasks.end() && known->second == asked_.at(test->task);
    });
    if (!request.tests.empty()) {
      judged.is_kept = false;
      if (const auto twin = twins_.find(taken.fingerprint); twin != twins_.end()) {
        judged.judgement = twin->second;
      } else {
        RunResult fresh = told(judge_stale(request, path, taken));
        join(asked_, judged.judgement.run, fresh);
        judged.judgement = {taken.fingerprint, without_faults(fresh), std::move(fresh)};
      }
      judged.judgement.hints = taken.refusal.empty() ? hints_taken(lab_, path) : -1;
      write_judgement(record, judged.judgement);
      judged.judgement = read_judgement(record);  // as a later run will find it
    }
    if (judged.judgement.tasks == asked_) twins_.emplace(taken.fingerprint, judged.judgement);
    score(course_, judged.judgement.run);
    judged.judgement.run.exit = exit_code_for(judged.judgement.run);
    return judged;
  }

 private:
  // "ada.hpp" instead of "box.hpp": in one folder the learners' files can't all have that name.
  bool is_named_otherwise(const HandedIn& submission) const {
    return is_source(submission.path) && !fs::is_directory(submission.path) &&
           std::none_of(files_.begin(), files_.end(), [&](const std::string& file) {
             return fs::path(file).filename() == submission.path.filename();
           });
  }

  TakenIn refusal_of(const HandedIn& submission) const {
    const fs::file_status status = fs::symlink_status(submission.path);
    if (!fs::is_regular_file(status) && !fs::is_directory(status))
      return refused_for(say("intake.link", submission.name));
    if (!is_named_otherwise(submission)) return {};
    if (files_.size() > 1) return refused_for(say("class.which-file", submission.name));
    if (fs::file_size(submission.path) > file_bytes_max)
      return refused_for(say("intake.large", submission.name, file_bytes_max / 1024));
    return {};
  }

  // The task has one file, so this is it.
  fs::path under_its_own_name(const HandedIn& submission) const {
    const fs::path folder = records_ / "one-file";
    write_text(folder / "labs" / lab_.folder / *files_.begin(), read_text(submission.path));
    return folder;
  }

  RunResult judge_stale(Request& request, const fs::path& submission, const TakenIn& taken) const {
    request.is_untrusted = true;
    request.keep_capsules = false;
    request.refusal = taken.refusal;
    if (!taken.refusal.empty()) return judge(course_, request, {});
    return judge_one_(request, submission);
  }

  Fingerprints without_faults(const RunResult& run) const {
    Fingerprints whole;
    for (const TaskResult& task : run.labs.front().tasks)
      if (!has_fault(task)) whole[task.id] = asked_.at(task.id);
    return whole;
  }

  const Course& course_;
  const Request& request_;
  const fs::path records_;
  const JudgeOne judge_one_;
  const Fingerprints asked_;
  const Lab& lab_;
  const std::set<std::string> files_;
  std::map<std::string, Judgement> twins_;  // by the submission's fingerprint
};

}  // namespace

std::string HandedIn::key() const {
  Sha256 hash;
  hash.add(name);
  return hash.hex().substr(0, 16);
}

std::vector<HandedIn> handed_in(const fs::path& folder, const fs::path& out) {
  std::error_code error;
  std::vector<HandedIn> found;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    const std::string name = at->path().filename().string();
    const fs::path inside = out.lexically_relative(fs::absolute(at->path()).lexically_normal());
    const bool holds_results = !inside.empty() && *inside.begin() != "..";
    if (!name.starts_with(".") && !holds_results) found.push_back({name, at->path()});
  }
  if (error) throw UsageError(say("intake.no-folder", folder.string(), error.message()));
  if (found.empty()) throw UsageError(say("class.empty", folder.string()));
  std::sort(found.begin(), found.end(),
            [](const HandedIn& a, const HandedIn& b) { return a.name < b.name; });
  return found;
}

std::vector<JudgedHandedIn> judge_class(const Course& course, const Request& request,
                                        const std::vector<HandedIn>& submissions,
                                        const fs::path& records, const JudgeOne& judge_one,
                                        const ClassProgress& tell) {
  fs::create_directories(records);
  const FileLock lock(records / "lock");
  ClassJudge judge(course, request, records, judge_one);
  std::vector<JudgedHandedIn> all;
  for (const HandedIn& submission : submissions) {
    all.push_back(judge.result_of(submission));
    tell(all.back(), all.size(), submissions.size());
  }
  return all;
}

}  // namespace grader
