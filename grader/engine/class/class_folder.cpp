// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_grading.hpp>
#include <grader/engine/class/class_summary.hpp>
#include <grader/engine/class/conversion.hpp>
#include <grader/engine/class/feedback.hpp>
#include <grader/engine/class/private_files.hpp>
#include <grader/engine/class/roster.hpp>
#include <grader/engine/class/sheet_files.hpp>
#include <grader/engine/class/worksheet.hpp>

#include <fmt/chrono.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <ctime>

namespace grader {
namespace fs = std::filesystem;
namespace {

std::string local_time_now() {
  const std::time_t now = std::time(nullptr);
  std::tm local{};
  ::localtime_r(&now, &local);
  return fmt::format("{:%Y-%m-%d %H:%M:%S}", local);
}

fs::path lock_of_results(const fs::path& records) {
  std::error_code error;
  fs::create_directories(records, error);
  if (error)
    throw UsageError(say("class.no-results", records.parent_path().string(), error.message()));
  return records / "results.lock";
}

std::string first_labels(std::vector<std::string> labels) {
  constexpr std::size_t labels_max = 20;
  const bool is_cut = labels.size() > labels_max;
  labels.resize(std::min(labels.size(), labels_max));
  return fmt::format("{}{}", fmt::join(labels, "; "), is_cut ? "; ..." : "");
}

ClassState state_of(const ClassResults& results, bool needs_approval) {
  for (const ClassRow& row : results.rows) {
    const WaitReason waiting = row.grade.waiting;
    if (waiting == WaitReason::grader_failed) return ClassState::grader_failed;
    needs_approval |= row.is_in_download &&
                      (waiting == WaitReason::conflict || waiting == WaitReason::which_upload ||
                       waiting == WaitReason::late || waiting == WaitReason::earlier_entry);
  }
  return needs_approval ? ClassState::needs_approval : ClassState::sound;
}

class ClassRun {
 public:
  ClassRun(const fs::path& folder, const ClassPlan& plan, const Lab& lab,
           const TermOptions& options, const ClassProgress& tell)
      : folder_(folder),
        plan_(plan),
        lab_(lab),
        options_(options),
        lock_(lock_of_results(records())),
        settings_(read_settings(folder, lab)),
        store_(records()),
        grading_(plan, lab, store_, download_, records(), tell) {}

  ClassOutcome run(std::vector<HandedIn> submissions) {
    if (settings_.is_of_older_release) refuse_older_copies(folder_);
    const ClassSettings earlier = settings_;
    remember_options(options_, settings_);
    is_new_worksheet_ = settings_.worksheet != earlier.worksheet;
    unlisted_ = mark_download(options_, settings_, submissions);
    store_download(submissions,
                   is_new_worksheet_ || settings_.worksheet_saved != earlier.worksheet_saved);
    grading_.forget(keys_for(grading_.learners(), options_.again));
    if (settings_.is_of_older_release) convert();
    remove_older_sheet(folder_);
    SheetFiles files;
    ClassResults results = graded(files);
    const ImportPlan plan = import_plan(options_, settings_);
    const std::vector<std::string> absent = check_platform(plan, results.term);
    create_sheets(files, results);
    back_up_sheets(folder_, files);
    results.log = read_log(folder_ / log_folder);
    const std::size_t lines_told = std::min(settings_.lines_told, results.log.lines().size());
    ClassOutputs outputs;
    if (!plan.platform.empty()) outputs.grades = grade_import(plan, results);
    results.platform_grades = outputs.grades.platform_grades;
    log_changes(results, outputs.grades);
    write_outputs(results, absent, outputs);
    note_uploads(results);
    const RunReport report{
        results,
        outputs,
        settings_.platform,
        notes_,
        lines_told,
        settings_.lines_at_worksheet,
        settings_.roster != earlier.roster || settings_.roster_saved != earlier.roster_saved};
    return {class_summary(report, folder_),
            state_of(results, !unlisted_.empty() || !outputs.grades.graded_there.empty())};
  }

 private:
  [[nodiscard]] fs::path records() const { return folder_ / "records"; }

  void store_download(const std::vector<HandedIn>& submissions, bool has_fresh_worksheet) {
    constexpr std::size_t quick_uploads_max = 100;
    if (submissions.size() > store_.all().size() + quick_uploads_max) {
      fmt::print("{}\n", say("class.storing"));
      std::fflush(stdout);
    }
    std::vector<std::pair<StoredUpload, HandedIn>> fresh;
    const auto identify = [&](HandedIn one) {
      const StoredUpload upload = store_.identify(plan_.course, settings_.assignment, one);
      one.doubt = store_.contradicts(upload, one.modified) ? "mismatch" : one.doubt;
      if (!store_.all().contains(upload.stamp)) fresh.emplace_back(upload, one);
      return std::pair(upload.stamp, one);
    };
    for (const HandedIn& one : submissions) {
      download_.insert(identify(one));
      if (const std::optional<HandedIn> on_time = attempt_on_time(settings_, one))
        identify(*on_time);
    }
    // An earlier worksheet can't tell whether a new upload is late. Downloading it again gives its
    // file a later time, so this is no dead end.
    if (!fresh.empty() && !settings_.worksheet.empty() && !has_fresh_worksheet)
      throw UsageError(say("class.worksheet-earlier"));
    store_.add(plan_.course, fresh);
  }

  void convert() {
    const auto judge_download = [&](const std::set<std::string>& dropped) -> ClassJudge& {
      return grading_.judge_download(dropped);
    };
    const std::vector<std::string> sentences =
        convert_older_folder({folder_, plan_, lab_, settings_, store_, download_, judge_download});
    settings_.is_of_older_release = false;
    write_settings(folder_, lab_, settings_);
    // The rest of the run may stop, and no later run would say this.
    for (const std::string& sentence : sentences) fmt::print("{}\n", sentence);
  }

  // A teacher may save a sheet while the tests run, which can take hours.
  ClassResults graded(SheetFiles& files) {
    const std::vector<std::string> dropped = listed_words(options_.drop);
    for (files = read_sheets(folder_, options_.encoding);;) {
      ClassResults results =
          grading_.results(files.sheets, {dropped.begin(), dropped.end()}, settings_.due);
      SheetFiles now = read_sheets(folder_, options_.encoding);
      if (now.sheets == files.sheets) return results;
      files = std::move(now);
    }
  }

  // Returns the learners who have handed in nothing.
  std::vector<std::string> check_platform(const ImportPlan& plan, const Term& term) {
    const Attendance found = attendance(plan.roster, term.learners);
    if (!plan.roster.empty() && found.present == 0) {
      const std::string sentence =
          say("class.roster-nobody", term.learners.begin()->second.label());
      if (!options_.roster.empty()) throw UsageError(sentence);
      notes_.push_back(sentence);
    } else if (!found.strangers.empty()) {
      notes_.push_back(say("class.roster-strangers", fmt::join(found.strangers, "; ")));
    }
    if (plan.worksheet.empty()) return found.absent;
    const Worksheet sheet(plan.worksheet, import_heading(plan), term.learners);
    sheet.compare_maxima(term.scale.max(), notes_);
    std::vector<std::string> absent = sheet.absent();
    std::erase_if(absent, [&](const auto& one) { return std::ranges::count(unlisted_, one) > 0; });
    return absent;
  }

  void create_sheets(SheetFiles& files, ClassResults& results) {
    const auto create = [&](const std::optional<Sheet>& sheet) {
      if (!sheet) return;
      create_sheet(folder_, *sheet);
      files.sheets.push_back(*sheet);
      files.bytes[sheet->name] = csv_of(sheet->table);
      notes_.push_back(
          say("class.sheet-new", (folder_ / sheet->name).string(), sheet->table.size() - 1));
      results.entries = read_entries(results.term, files.sheets);
    };
    create(numbered_sheet(results.term, results.entries, taken_sheet_names(folder_)));
    for (const std::string& grader : listed_words(in_lower_case(options_.sheet)))
      create(graders_sheet(grader, results.term, results.entries, taken_sheet_names(folder_)));
    std::set<std::string> tests;
    for (const std::string& test : listed_words(options_.drop))
      if (!results.rulings.dropped.contains(test)) tests.insert(test);
    create(drop_sheet(tests, taken_sheet_names(folder_)));
    results.rulings = test_rulings(files.sheets, lab_);
    std::ranges::sort(files.sheets, {}, &Sheet::name);  // as the next run reads them
    results.entries = read_entries(results.term, files.sheets);
    std::ranges::copy(stray_sheets(folder_), std::back_inserter(results.entries.unread));
  }

  // The log is written before the outputs, so that no output ever shows a grade that it lacks.
  void log_changes(ClassResults& results, const GradeImport& grades) {
    ClassLog& log = results.log;
    const Scale& scale = results.term.scale;
    log.note_cells(results.entries.cells);
    for (const ClassRow& row : results.rows)
      log.note({Logged::grade, row.key, row.points(), grade_words(row, scale)});
    for (const GradedRows* rows : {&grades.rows, &grades.partly}) {
      for (const ClassRow* row : *rows) {
        log.note({Logged::exported, row->key, row->points()});
        if (settings_.platform == "moodle")
          log.note({Logged::comment, row->key, worksheet_comment(*row, scale.max())});
      }
    }
    log.date_new_lines(local_time_now());
    append_log(folder_ / log_folder, log);
    if (is_new_worksheet_ || settings_.lines_at_worksheet > log.lines().size())
      settings_.lines_at_worksheet = log.lines().size();
  }

  void write_outputs(const ClassResults& results, const std::vector<std::string>& absent,
                     ClassOutputs& outputs) {
    outputs.lists = {steps_to_take(results, outputs.grades), things_to_know(results, absent)};
    if (!unlisted_.empty()) {
      StepList& list = outputs.lists.to_take.emplace_back();
      list.heading = say("class.do-unlisted", unlisted_.size());
      for (const std::string& label : unlisted_) list.steps.push_back({label});
    }
    OutputFiles& files = outputs.files = output_files(plan_.course, lab_, results, outputs.lists);
    const std::string& platform = settings_.platform;
    if (!platform.empty()) files[platform + ".csv"] = outputs.grades.text;
    if (platform == "canvas" || platform == "moodle")
      files["feedback.zip"] =
          feedback_zip(outputs.grades.rows, results.term.scale, records() / "cache/feedback");
    const SavedEdits saved = save_edits(folder_, settings_.written, files);
    if (!saved.names.empty())
      notes_.push_back(
          say("class.saved-edits", saved.folder.string(), fmt::join(saved.names, ", ")));
    for (const auto& [key, learner] : results.term.learners) settings_.names[key] = learner.name;
    const OutputHashes hashes = hashes_of(files);
    for (const auto& [name, hash] : hashes) settings_.written[name] += " " + hash;
    write_settings(folder_, lab_, settings_);
    replace_outputs(folder_, settings_.written, files);
    settings_.written = hashes;
    settings_.lines_told = results.log.lines().size();
    write_settings(folder_, lab_, settings_);
  }

  void note_uploads(const ClassResults& results) {
    std::vector<std::string> unversioned;
    std::vector<std::string> unreadable;
    const auto is_unreadable = [](const WrittenFile& file) {
      return has(file.text, utf8_replacement);
    };
    for (const ClassRow& row : results.rows) {
      if (!row.assessment->has_version) unversioned.push_back(row.label());
      if (std::ranges::any_of(row.assessment->files, is_unreadable))
        unreadable.push_back(row.label());
    }
    if (!unversioned.empty())
      notes_.push_back(say("class.unknown-version", unversioned.size(), first_labels(unversioned)));
    if (!unreadable.empty()) notes_.push_back(say("class.not-utf8", first_labels(unreadable)));
  }

  const fs::path folder_;
  const ClassPlan& plan_;
  const Lab& lab_;
  const TermOptions& options_;
  const FileLock lock_;
  ClassSettings settings_;
  UploadStore store_;
  Download download_;
  ClassGrading grading_;
  bool is_new_worksheet_ = false;
  std::vector<std::string> unlisted_;  // as mark_download() returns them
  std::vector<std::string> notes_;
};

}  // namespace

ClassOutcome grade_class(const fs::path& folder, ClassPlan plan, const Lab& lab,
                         const TermOptions& options, std::vector<HandedIn> submissions,
                         const ClassProgress& tell) {
  const FileMask private_files(FileMask::owner_only);
  // The builds of the course are not about learners, and keep their usual permissions.
  plan.judge_one = [&, judge_one = plan.judge_one](const Request& request, const Submission& one) {
    const FileMask usual(private_files.before());
    return judge_one(request, one);
  };
  if (fs::is_directory(folder)) make_results_private(folder, options.what);
  return ClassRun(folder, plan, lab, options, tell).run(std::move(submissions));
}

}  // namespace grader
