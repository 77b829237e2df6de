// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/grade_rule.hpp>
#include <grader/engine/class/new_sheets.hpp>

#include <algorithm>
#include <cassert>
#include <functional>

namespace grader {
namespace {

// "decisions-bob.csv", then "decisions-bob-2.csv". Without a word: "decisions-1.csv".
std::string sheet_name(const std::string& word, std::size_t number) {
  if (word.empty()) return fmt::format("decisions-{}.csv", number);
  if (number == 1) return fmt::format("decisions-{}.csv", word);
  return fmt::format("decisions-{}-{}.csv", word, number);
}

std::size_t free_number(const std::string& word, const SheetNames& taken) {
  std::size_t number = 1;
  while (taken.contains(in_lower_case(sheet_name(word, number)))) ++number;
  return number;
}

bool has_all_cells(const Term& term, const SheetEntries& entries, const std::string& stamp,
                   const std::function<bool(const SheetRow&)>& counts) {
  const auto rows = entries.rows.find(stamp);
  if (rows == entries.rows.end()) return false;
  return std::ranges::all_of(sheet_columns(term.scale), [&](const SheetColumn& column) {
    return rows->second.contains(column.name) &&
           std::ranges::any_of(rows->second.at(column.name), counts);
  });
}

// Tells the rows of one learner apart. It is only what was true when the sheet was created.
std::string first_note(const TermUpload& upload, bool has_others) {
  if (upload.is_stand_in) return say("class.note-stand-in");
  std::string note = upload.is_late ? say("class.note-late") : "";
  if (!has_others) return note;
  return note + (note.empty() ? "" : " ") + say("class.note-several");
}

using WantsRow = std::function<bool(const Learner&, const TermUpload&)>;

std::optional<Sheet> sheet_of_uploads(const std::string& name, const Term& term,
                                      const WantsRow& wants_row) {
  Sheet sheet = blank_sheet(name, term.scale);
  for (const Learner* learner : learners_by_name(term.learners)) {
    const TermUploads& uploads = term.uploads.at(learner->key);
    for (const TermUpload& upload : uploads)
      if (wants_row(*learner, upload))
        add_sheet_row(sheet, *learner, upload.stamp,
                      {{"note", first_note(upload, uploads.size() > 1)}});
  }
  return sheet.table.size() > 1 ? std::optional(sheet) : std::nullopt;
}

}  // namespace

Sheet blank_sheet(const std::string& name, const Scale& scale) {
  CsvRow headings = {"learner", "id"};
  for (const SheetColumn& column : sheet_columns(scale)) headings.push_back(column.heading());
  headings.insert(headings.end(), {"note", stamp_heading(name)});
  return {name, {headings}};
}

void add_sheet_row(Sheet& sheet, const Learner& learner, const std::string& stamp,
                   const std::map<std::string, std::string>& cells) {
  CsvRow row(sheet.table.front().size());
  row[0] = as_text_cell(learner.name);
  row[1] = as_text_cell(learner.id);
  row.back() = stamp;
  for (const auto& [heading, text] : cells) row.at(column_in(sheet.table.front(), heading)) = text;
  sheet.table.push_back(std::move(row));
}

std::optional<Sheet> numbered_sheet(const Term& term, const SheetEntries& entries,
                                    const SheetNames& taken) {
  const auto wants_row = [&](const Learner&, const TermUpload& upload) {
    return !has_all_cells(term, entries, upload.stamp, [](const SheetRow&) { return true; });
  };
  return sheet_of_uploads(sheet_name("", free_number("", taken)), term, wants_row);
}

std::optional<Sheet> graders_sheet(const std::string& grader, const Term& term,
                                   const SheetEntries& entries, const SheetNames& taken) {
  assert(!grader.empty());
  const std::size_t number = free_number(grader, taken);
  SheetNames own;
  for (std::size_t earlier = 1; earlier < number; ++earlier)
    own.insert(in_lower_case(sheet_name(grader, earlier)));
  const auto is_own = [&](const SheetRow& row) { return own.contains(in_lower_case(row.sheet)); };
  // A second grader gets the upload that the outputs show, and no row to confuse it with.
  const auto wants_row = [&](const Learner& learner, const TermUpload& upload) {
    const Grade grade = grade_of(term.scale, term.uploads.at(learner.key), entries.uploads);
    return grade.upload == upload.stamp && grade.waiting != WaitReason::all_ignored &&
           !has_all_cells(term, entries, upload.stamp, is_own);
  };
  return sheet_of_uploads(sheet_name(grader, number), term, wants_row);
}

std::optional<Sheet> drop_sheet(const std::set<std::string>& tests, const SheetNames& taken) {
  if (tests.empty()) return std::nullopt;
  const std::string name = sheet_name("drop", free_number("drop", taken));
  Sheet sheet{name, {{"id", "decision", "note", stamp_heading(name)}}};
  for (const std::string& test : tests) sheet.table.push_back({test, "drop", "", ""});
  return sheet;
}

std::vector<const Learner*> learners_by_name(const Learners& learners) {
  std::multimap<std::pair<std::string, std::string>, const Learner*> sorted;
  for (const auto& [key, one] : learners)
    sorted.emplace(std::pair(in_lower_case(one.name), one.id), &one);
  std::vector<const Learner*> list;
  for (const auto& [name, one] : sorted) list.push_back(one);
  return list;
}

}  // namespace grader
