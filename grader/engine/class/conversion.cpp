// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_log.hpp>
#include <grader/engine/class/new_sheets.hpp>
#include <grader/engine/class/older_uploads.hpp>
#include <grader/engine/class/outputs.hpp>
#include <grader/report/printable.hpp>

#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr const char* pins_sheet = "decisions-published.csv";
// Has each sheet as the conversion wrote it, so that a second attempt can tell if it was edited.
constexpr const char* converted_sheets = "records/converted";

std::optional<std::string> bytes_if_any(const fs::path& file) {
  return fs::is_regular_file(file) ? std::optional(read_text(file)) : std::nullopt;
}

void keep_in_old(const fs::path& folder, const fs::path& name, const std::string& bytes) {
  fs::path copy = folder / "old" / name;
  for (int number = 2; fs::exists(copy) && bytes_if_any(copy) != bytes; ++number)
    copy = folder / "old" / std::to_string(number) / name;
  write_synced(copy, bytes);
}

// A sheet without rows is not wanted.
void write_converted(const fs::path& folder, const Sheet& sheet) {
  const fs::path record = folder / converted_sheets / sheet.name;
  const std::optional<std::string> present = bytes_if_any(folder / sheet.name);
  const std::string bytes = csv_of(sheet.table);
  if (present && bytes_if_any(record) == bytes) return;
  if (present && bytes_if_any(record) != present)
    throw UsageError(say("conversion.edited", (folder / sheet.name).string()));
  fs::remove(folder / sheet.name);
  if (sheet.table.size() == 1) return;
  write_synced(record, bytes);
  write_synced(folder / sheet.name, bytes);
}

// That version did not list its outputs, so nothing tells whether they were edited.
OutputFiles outputs_of_0_2_0(const fs::path& folder, const OlderLedger& ledger) {
  std::set<std::string> names = {"results.csv", "index.html", "canvas.csv", "moodle.csv",
                                 "blackboard.csv"};
  for (const auto& [key, row] : ledger.rows) names.insert("reports/" + row.learner.report);
  OutputFiles files;
  for (const std::string& name : names)
    if (fs::is_regular_file(folder / name)) files[name] = read_text(folder / name);
  return files;
}

// Some rows were published under the name of a file, before the grader knew the platform's ids.
void follow_entries(const std::map<std::string, HandedIn>& download, OlderLedger& ledger) {
  for (const auto& [stamp, one] : download) {
    for (const Upload& upload : one.uploads) {
      const std::string entry = key_of_entry(upload.path.filename().string());
      if (!ledger.rows.contains(entry) || ledger.rows.contains(one.key())) continue;
      OlderRow& row = ledger.rows[one.key()] = ledger.rows.extract(entry).mapped();
      row.learner = learner_of(one);
    }
  }
}

// The present grade and comment come last, so that the first run logs no change.
void log_older_row(const OlderRow& row, const std::string& platform, ClassLog& log) {
  std::vector<std::string> texts(row.exported.begin(), row.exported.end());
  const std::string grade = text_or_blank(row.grade(row.applied));
  if (!grade.empty())
    texts.insert(texts.end(),
                 {grade, markup_of(one_line(say("class.comment", grade, text_or_blank(row.max),
                                                older_cell(row.applied, "remark"))))});
  const std::string why = say("conversion.logged");
  for (const std::string& text : texts) {
    if (hundredths_in(text))
      log.note({platform.empty() ? Logged::grade : Logged::exported, row.learner.key, text, why});
    else if (platform == "moodle")
      log.note({Logged::comment, row.learner.key, text});
  }
  log.note({Logged::grade, row.learner.key, grade, why});
}

class Conversion {
 public:
  Conversion(const OlderFolder& older, ClassJudge& judge) : older_(older), judge_(judge) {
    for (const auto& [stamp, one] : older.download) present_[one.key()] = stamp;
  }

  void add(const OlderRow& row) {
    OlderCells cells = row.is_in_doubt ? row.applied : row.typed;
    std::erase_if(cells, [&](const auto& cell) {
      return row.is_unsettled && cell.first != "remark";  // or the held entry would be escaped
    });
    const std::optional<Hundredths> grade = row.grade(cells);
    std::string stamp = present_.contains(row.learner.key) ? present_.at(row.learner.key) : "";
    const Assessment now = stamp.empty() ? Assessment() : judge_.assess(stamp, true);
    const bool is_same = !stamp.empty() && has_older_code(older_, row, stamp, now) &&
                         has_older_answer(older_, row, stamp, now);
    OlderCells fresh = copied_cells(row, cells, !is_same && refuse_newer(row));
    if (!is_same) {
      stamp = add_stand_in(row, now);
      fresh["note"] = without_margins(say("class.note-stand-in") + " " + fresh["note"]);
      if (grade) fresh[score_heading(row, *grade)] = grade->text();
    } else if (grade && !cells.contains("score")) {
      const HandedIn& from = older_.download.at(stamp);
      const bool needs_review = !now.review.empty() || !now.with_other_tests.empty();
      if (from.is_late || from.is_draft || !from.doubt.empty() ||
          (needs_review && now.tested == row.published.tested))
        fresh["decision"] = "accept";
      if (now.tested != row.published.tested || !has_present_scale(row))
        add_row(pins_, row.learner, stamp,
                {{score_heading(row, *grade), grade->text()},
                 {"note", say("conversion.pin", text_or_blank(row.published.tested),
                              text_or_blank(now.tested))}});
    }
    add_row(entries_, row.learner, stamp, fresh);
  }

  [[nodiscard]] std::vector<std::string> finish(const std::set<std::string>& dropped) const {
    const fs::path& folder = older_.folder;
    write_converted(folder, entries_);
    write_converted(folder, pins_);
    write_converted(folder, drop_sheet(dropped, {}).value_or(Sheet{"decisions-drop.csv", {{}}}));
    std::vector<std::string> told = {say("conversion.done", folder.string(), entries_.name)};
    if (!older_.plan.request.tests.empty()) told.push_back(say("conversion.rules"));
    told.push_back(pins_.table.size() == 1
                       ? say("conversion.no-pins")
                       : say("conversion.pins", pins_.table.size() - 1, pins_.name));
    if (has_other_scale_) told.push_back(say("conversion.other-scale"));
    if (!uncopied_.empty()) told.push_back(say("conversion.uncopied", uncopied_.size()));
    told.insert(told.end(), uncopied_.begin(), uncopied_.end());
    return told;
  }

 private:
  [[nodiscard]] std::string score_heading(const OlderRow& row, Hundredths score) const {
    return SheetColumn{"score", row.max && score != Hundredths() ? *row.max : scale_.max()}
        .heading();
  }

  [[nodiscard]] bool has_present_scale(const OlderRow& row) const {
    const auto is_asked = [](const auto& part) { return part.second.index.has_value(); };
    return row.max == scale_.max() && row.parts.size() == scale_.parts.size() &&
           std::ranges::all_of(row.parts, is_asked);
  }

  // Returns the cells under today's headings, with a note on the entries that are not among them.
  OlderCells copied_cells(const OlderRow& row, const OlderCells& cells, bool has_refused) {
    OlderCells fresh;
    OlderCells left = row.typed;
    left.insert(cells.begin(), cells.end());
    if (has_refused && older_cell(left, "decision") == "keep") left.erase("decision");
    for (const auto& [heading, text] : cells) {
      const auto part = row.parts.find(heading);
      if (part != row.parts.end() && part->second.index)
        fresh[SheetColumn{scale_.parts.at(*part->second.index).file, part->second.max}.heading()] =
            text;
      else if (heading == "score")
        fresh[score_heading(row, hundredths_in(text).value_or(Hundredths()))] = text;
      else if (heading == "remark" || (heading == "decision" && text == "accept"))
        fresh[heading] = text;
      else
        continue;
      if (older_cell(left, heading) == text) left.erase(heading);
    }
    std::vector<std::string> lost;
    for (const auto& [heading, text] : left) lost.push_back(heading + " \"" + text + "\"");
    const std::string list = fmt::format("{}", fmt::join(lost, ", "));
    if (!lost.empty()) uncopied_.push_back("  " + row.learner.label() + ": " + one_line(list));
    fresh["note"] = as_text_cell(
        without_margins((lost.empty() ? "" : say("conversion.note", list)) + row.others));
    return fresh;
  }

  // `keep` becomes `ignore` on every newer upload. Returns true iff there is one.
  bool refuse_newer(const OlderRow& row) {
    if (older_cell(row.typed, "decision") != "keep") return false;
    const std::size_t rows = entries_.table.size();
    for (const auto& [stamp, upload] : older_.store.all())
      if (upload.learner.key == row.learner.key && !upload.is_stand_in)
        add_row(entries_, upload.learner, stamp,
                {{"decision", "ignore"}, {"note", say("conversion.kept")}});
    return entries_.table.size() > rows;
  }

  std::string add_stand_in(const OlderRow& row, const Assessment& now) {
    Assessment old = row.published;
    old.files = with_present_checksums(older_, row, now);
    old.review = "stand-in";
    Hundredths tests_max;
    for (const TaskScore& task : old.tasks) tests_max = tests_max + task.max;
    // If a teacher accepts it, its tests count with their share of today's maximum.
    if (old.tested && tests_max != Hundredths())
      old.tested->count = old.tested->count * scale_.tests.count / tests_max.count;
    StoredUpload upload;
    upload.identity = {older_.settings.assignment,    row.learner.key, "", row.is_late, false,
                       key_of_entry(stored_form(old))};
    upload.stamp = upload.identity.stamp();
    upload.learner = row.learner;
    upload.time = row.time;
    upload.is_stand_in = true;
    older_.store.add_stand_in(upload, old);
    return upload.stamp;
  }

  // A number on another scale gets a column with that maximum, and the run stops there.
  void add_row(Sheet& sheet, const Learner& learner, const std::string& stamp,
               const OlderCells& cells) {
    for (const auto& [heading, text] : cells) {
      if (column_in(sheet.table.front(), heading) < sheet.table.front().size()) continue;
      for (CsvRow& row : sheet.table) row.emplace(row.end() - 2);
      *(sheet.table.front().end() - 3) = heading;
      has_other_scale_ = true;
    }
    add_sheet_row(sheet, learner, stamp, cells);
  }

  const OlderFolder& older_;
  ClassJudge& judge_;
  const Scale scale_ = judge_.scale();
  std::map<std::string, std::string> present_;  // the download's stamps, by the learner's key
  Sheet entries_ = blank_sheet("decisions-1.csv", scale_);
  Sheet pins_{pins_sheet,
              {{"learner", "id", SheetColumn{"score", scale_.max()}.heading(), "note",
                stamp_heading(pins_sheet)}}};
  bool has_other_scale_ = false;
  std::vector<std::string> uncopied_;
};

}  // namespace

void refuse_older_copies(const fs::path& folder) {
  std::set<std::string> copies;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
    const std::string name = entry.path().filename().string();
    const bool is_read =
        in_lower_case(name).starts_with("decisions") && in_lower_case(name).ends_with(".csv");
    if (is_read && name != older_sheet && !fs::exists(folder / converted_sheets / name))
      copies.insert(one_line(name));
  }
  if (!copies.empty())
    throw UsageError(say("conversion.copies", folder.string(), fmt::join(copies, ", ")));
}

std::vector<std::string> convert_older_folder(const OlderFolder& older) {
  const fs::path& folder = older.folder;
  const Assignment* const assignment = older.plan.assignment;
  const std::optional<std::string> sheet = bytes_if_any(folder / older_sheet);
  OlderLedger ledger =
      read_older_ledger(folder, older.plan.encoding,
                        assignment != nullptr ? assignment->written : std::vector<WrittenPart>());
  ClassSettings& settings = older.settings;
  const OutputFiles unlisted =
      settings.written.empty() ? outputs_of_0_2_0(folder, ledger) : OutputFiles();
  follow_entries(older.download, ledger);
  Conversion conversion(older, older.judge_download(ledger.dropped));
  if (bytes_if_any(folder / older_sheet) != sheet)
    return convert_older_folder(older);  // saved since
  Learners learners;
  for (const auto& [key, row] : ledger.rows) learners[key] = row.learner;
  ClassLog log;
  for (const Learner* learner : learners_by_name(learners)) {
    conversion.add(ledger.rows.at(learner->key));
    log_older_row(ledger.rows.at(learner->key), settings.platform, log);
  }
  std::vector<std::string> told = conversion.finish(ledger.dropped);
  log.date_new_lines(say("conversion.logged"));
  fs::remove_all(folder / log_folder);  // of an attempt that was interrupted
  append_log(folder / log_folder, log);
  settings.lines_told = settings.lines_at_worksheet = log.lines().size();
  for (const auto& [name, bytes] : unlisted) keep_in_old(folder, name, bytes);
  settings.written.merge(hashes_of(unlisted));
  keep_in_old(folder, "published.json", read_text(folder / settings_file));
  if (sheet) keep_in_old(folder, older_sheet, *sheet);
  keep_in_old(folder, "conversion.txt", fmt::format("{}\n", fmt::join(told, "\n")));
  return told;
}

void remove_older_sheet(const fs::path& folder) {
  const std::optional<std::string> sheet = bytes_if_any(folder / older_sheet);
  if (!sheet) return;
  for (const fs::path& copy : files_under(folder / "old"))
    if (copy.filename() == older_sheet && read_text(copy) == sheet)
      fs::remove(folder / older_sheet);
}

}  // namespace grader
