// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/starters/added_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/code_page_repair.hpp>
#include <grader/engine/submission/given_reference.hpp>
#include <grader/engine/submission/lab_files.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/engine/submission/stamp.hpp>
#include <grader/engine/submission/submission.hpp>
#include <grader/engine/submission/written_answers.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr std::size_t names_told_max = 5;

bool is_plain_name(const std::string& name) {
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '-' || c == '.' || c == '/';
  };
  return std::all_of(name.begin(), name.end(), is_plain) && !has(name, "//") && !has(name, "/.") &&
         !has(name, "/-");
}

bool leads_out(const std::string& name) {
  return name.starts_with('/') || has("/" + name + "/", "/../");
}

Submission refused_submission(const char* problem, const std::string& sentence) {
  Submission submission;
  submission.refusal = sentence;
  submission.receipt.problem = problem;
  return submission;
}

class Intake {
 public:
  Intake(const Course& course, const std::vector<const Test*>& tests, std::vector<Entry> entries)
      : course_(course),
        last_(course.lab_of(course.task_of(*tests.back()))),
        recognizer_(course, last_) {
    for (const Test* test : tests) {
      const Task& task = course.task_of(*test);
      labs_.insert(&course.lab_of(task));
      for (const std::string& file : task.files)
        asked_["labs/" + course.lab_of(task).folder + "/" + file] = task.id;
    }
    // The shortest name first, whatever the order in the folder.
    std::stable_sort(entries.begin(), entries.end(), [](const Entry& a, const Entry& b) {
      return a.name.size() != b.name.size() ? a.name.size() < b.name.size() : a.name < b.name;
    });
    for (Entry& entry : entries) {
      if (leads_out(entry.name)) throw RefusedError(say("intake.outside", entry.name));
      files_.push_back(recognizer_.recognize(std::move(entry)));
    }
  }

  Submission take_in() {
    recognize_only_file();
    for (const Lab* lab : labs_) add(choose_files(course_, *lab, last_, recognizer_, files_), true);
    if (rivals_.empty() && std::none_of(used_.begin(), used_.end(), is_version)) explain_absence();
    for (const Lab& lab : course_.labs)
      if (lab.id < last_.id && !labs_.contains(&lab)) add_earlier(lab);
    refuse_file_as_folder();
    list_left_out();
    if (submission_.receipt.problem == "nothing-found") tell_nothing_found();
    list_missing();
    return std::move(submission_);
  }

 private:
  static bool is_version(const HandedFile* file) { return !file->version_of.empty(); }

  // One loose C++ file for a task of one file is that file, whatever its name and its text.
  void recognize_only_file() {
    if (asked_.size() != 1 || files_.size() != 1) return;
    HandedFile& file = files_.front();
    if (!is_version(&file) && file.name.is_cxx() && !has(file.location.path, "/"))
      file.version_of = asked_.begin()->first;
  }

  void doubt(const std::string& place) {
    std::vector<std::string>& doubted = submission_.receipt.doubted;
    const auto task = asked_.find(place);
    if (task != asked_.end() && std::count(doubted.begin(), doubted.end(), task->second) == 0)
      doubted.push_back(task->second);
  }

  void take(const std::string& place, const HandedFile& file) {
    submission_.files[place] = file.entry.text;
    submission_.receipt.taken[place] = file.entry.name;
    used_.insert(&file);
  }

  void add(const LabFiles& found, bool is_judged) {
    Receipt& receipt = submission_.receipt;
    for (const auto& [place, file] : found.chosen) {
      const std::string* const starter = recognizer_.starter_at(place);
      const bool is_starter = starter != nullptr && is_same_code(*starter, file->entry.text);
      if (is_starter && asked_.contains(place)) receipt.unchanged.push_back(place);
      if (asked_.contains(place) && is_same_code(file->entry.text, ""))
        receipt.notes.push_back(say("intake.empty", file->entry.name));
      if (submission_.files.contains(place)) continue;
      if (is_judged || !is_starter) take(place, *file);
      if (found.for_linking.contains(place)) submission_.for_linking.insert(place);
      used_.insert(file);
    }
    for (const auto& [place, sentence] : found.rivals) {
      if (is_judged) rivals_.insert(place);
      receipt.notes.push_back(sentence);
      if (!asked_.contains(place)) continue;
      submission_.refused_tasks.emplace(asked_.at(place), sentence);
      receipt.problem = "ambiguous";
    }
    for (const auto& [place, file] : found.outranked) {
      if (!asked_.contains(place)) continue;
      receipt.notes.push_back(
          say("intake.outranked", file->entry.name, found.chosen.at(place)->entry.name));
      doubt(place);
    }
  }

  // Its files stand by for a task that needs them, so a fault in them refuses nothing.
  void add_earlier(const Lab& lab) {
    try {
      add(choose_files(course_, lab, last_, recognizer_, files_), false);
    } catch (const RefusedError& error) {
      submission_.receipt.notes.push_back(say("intake.earlier-left-out", lab.id, error.what()));
    }
  }

  // No file of a task is there. What stands in their place may say why.
  void explain_absence() {
    for (const HandedFile& file : files_) {
      const std::string& name = file.entry.name;
      const Entry::Kind kind = file.entry.kind;
      if (kind == Entry::Kind::broken) throw RefusedError(file.entry.text);
      if (file.location.is_foreign) continue;
      const bool is_in_src = labs_.contains(file.location.lab);
      if ((kind == Entry::Kind::link || kind == Entry::Kind::other) &&
          (is_in_src || file.name.whole == "src" || file.name.whole == last_.folder))
        throw RefusedError(say("intake.link", name));
      if (!is_in_src || !file.name.is_cxx() || kind != Entry::Kind::file) continue;
      if (!is_plain_name(name.substr(std::min(name.rfind("/src/"), name.size()))))
        throw RefusedError(say("intake.odd-name", name));
      const std::string trouble = trouble_with_added(course_, last_, file.location.place);
      if (!trouble.empty()) throw RefusedError(trouble);
      if (!used_.contains(&file) && used_.size() >= submitted_files_max)
        throw RefusedError(say("intake.many-sources", submitted_files_max, name));
      take(file.location.place, file);
    }
    submission_.receipt.problem = "nothing-found";
    has_own_sources_ = !used_.empty();
  }

  void tell_nothing_found() {
    std::string sentence = say("intake.nothing", "labs/" + last_.folder + "/src/");
    std::vector<std::string> names;
    for (const HandedFile& file : files_)
      if (!file.location.is_foreign && names.size() < names_told_max)
        names.push_back(is_version(&file)
                            ? say("intake.of-other-lab", file.entry.name,
                                  file.version_of.substr(file.version_of.find('/') + 1, 2))
                            : file.entry.name);
    if (!names.empty())
      sentence += " " + say("intake.holds", fmt::format("{}", fmt::join(names, ", ")));
    if (has_own_sources_)
      submission_.receipt.notes.push_back(sentence);
    else
      submission_.refusal = sentence;
  }

  void refuse_file_as_folder() const {
    for (const auto& [place, text] : submission_.files) {
      const auto below = submission_.files.lower_bound(place + "/");
      bool is_both = below != submission_.files.end() && below->first.starts_with(place + "/");
      is_both = is_both || recognizer_.is_in_way_of_starter(place);
      if (is_both) throw RefusedError(say("intake.file-and-folder", place));
    }
  }

  void list_left_out() {
    for (const HandedFile& file : files_) {
      if (used_.contains(&file)) continue;
      submission_.left_out.push_back(file.entry.name);
      if (file.location.is_foreign) continue;
      submission_.receipt.left_out.push_back(file.entry.name);
      const bool is_broken = file.entry.kind == Entry::Kind::broken;
      if (is_broken) submission_.receipt.notes.push_back(file.entry.text);
      has_unknown_ = has_unknown_ || is_broken || (file.name.is_cxx() && !is_version(&file));
    }
  }

  void list_missing() {
    for (const auto& [place, task] : asked_) {
      if (submission_.files.contains(place) || rivals_.contains(place)) continue;
      submission_.receipt.missing.push_back(place);
      if (has_unknown_) doubt(place);
    }
    Receipt& receipt = submission_.receipt;
    if (!receipt.problem.empty() ||
        receipt.missing.size() + receipt.unchanged.size() < asked_.size())
      return;
    receipt.problem = "nothing-found";
    receipt.notes.push_back(say("intake.no-work"));
  }

  const Course& course_;
  const Lab& last_;
  const Recognizer recognizer_;
  std::set<const Lab*> labs_;
  std::map<std::string, std::string> asked_;  // the place of each file asked for, and its task
  std::vector<HandedFile> files_;
  std::set<const HandedFile*> used_;
  std::set<std::string> rivals_;  // places
  bool has_own_sources_ = false;  // in src/, though no task's file is there
  bool has_unknown_ = false;      // a file that is left out may be a task's after all
  Submission submission_;
};

std::vector<const Test*> all_tests_of(const std::vector<const Lab*>& labs) {
  std::vector<const Test*> tests;
  for (const Lab* lab : labs)
    for (const Test& test : lab->tests) tests.push_back(&test);
  return tests;
}

Submission unless_refused(Submission submission) {
  if (!submission.refusal.empty()) throw RefusedError(submission.refusal);
  if (!submission.refused_tasks.empty())
    throw RefusedError(submission.refused_tasks.begin()->second);
  return submission;
}

}  // namespace

Submission submission_of(const Course& course, const std::vector<const Test*>& tests,
                         std::vector<Entry> entries) {
  const std::set<const Assignment*> with_written = with_written_part(course, tests);
  const std::vector<Entry> all = with_written.empty() ? std::vector<Entry>() : entries;
  const std::string stamp = stamp_among(entries);
  Submission submission;
  try {
    submission = Intake(course, tests, std::move(entries)).take_in();
  } catch (const AmbiguousError& error) {
    submission = refused_submission("ambiguous", error.what());
  } catch (const RefusedError& error) {
    submission = refused_submission("refused", error.what());
  }
  submission.stamp = stamp;
  take_answers(course, with_written, all, submission);
  note_given_reference(course, tests, submission);
  return repaired(std::move(submission));
}

Submission take_submission(const Course& course, const std::vector<const Test*>& tests,
                           const std::vector<Upload>& uploads) {
  try {
    return submission_of(course, tests, read_uploads(uploads, [&](std::string_view name) {
                           return is_stamp(name) || !locate(course, name).is_foreign;
                         }));
  } catch (const RefusedError& error) {
    return refused_submission("refused", error.what());
  }
}

Submission read_submission(const Course& course, const std::vector<const Lab*>& labs,
                           const fs::path& path) {
  return unless_refused(
      take_submission(course, all_tests_of(labs), {{path.filename().string(), path}}));
}

Submission submission_in_tar(const Course& course, const std::vector<const Lab*>& labs,
                             std::string_view bytes) {
  const auto is_wanted = [](std::string_view) { return true; };
  return unless_refused(
      submission_of(course, all_tests_of(labs), entries_of_tar(bytes, is_wanted)));
}

}  // namespace grader
