// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/sheet_layout.hpp>
#include <grader/engine/class/sheets.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <cassert>
#include <cctype>
#include <tuple>

namespace grader {
namespace {

constexpr std::size_t quoted_bytes_max = 60;

std::string quoted_cell(const std::string& text) {
  return cut_bytes(one_line(text), quoted_bytes_max);
}

[[noreturn]] void refuse_row(const SheetRow& place, const std::string& sentence) {
  throw UsageError(place.text() + ": " + sentence);
}

// Is the row about a test or a task? No learner's id has the form of a task's, such as 1a.
bool is_ruling(const SheetLayout& layout, std::size_t line) {
  const std::string word = in_lower_case(layout.cell(line, "decision"));
  const std::string subject = layout.subject(line);
  const bool is_task = subject.size() == 2 && std::isdigit(subject[0] & 0x7F) != 0 &&
                       std::islower(subject[1] & 0x7F) != 0;
  return layout.stamp(line).empty() && (word == "drop" || (word == "accept" && is_task));
}

// What is left of a name or an id after a spreadsheet has dropped its leading zeros, or has saved
// it in an encoding that lacks some of its letters.
std::string skeleton_of(const std::string& text) {
  std::string skeleton = in_lower_case(id_in(text));
  std::erase_if(skeleton, [](unsigned char c) { return c >= 0x80 || std::isalnum(c) == 0; });
  return skeleton.erase(0, skeleton.find_first_not_of('0'));
}

class SheetReader {
 public:
  explicit SheetReader(const Term& term) : term_(term), expected_(sheet_columns(term.scale)) {
    for (const auto& [key, uploads] : term.uploads)
      for (const TermUpload& upload : uploads) owners_[upload.stamp] = &term.learners.at(key);
    for (const auto& [key, learner] : term.learners) {
      names_.insert(learner.name);
      if (!learner.id.empty()) ids_.insert(skeleton_of(learner.id));
    }
  }

  void read(const Sheet& sheet) {
    const SheetLayout layout(sheet);
    std::vector<std::size_t> kinds;  // for each column, an index into expected_, or its size
    for (const SheetColumn& column : layout.columns()) {
      const auto found = std::ranges::find_if(expected_, [&](const SheetColumn& one) {
        return in_lower_case(one.name) == column.name && one.max == column.max;
      });
      kinds.push_back(static_cast<std::size_t>(found - expected_.begin()));
    }
    std::set<std::size_t> filled_others;
    for (std::size_t line = 1; line < sheet.table.size(); ++line) {
      const std::string stamp = layout.stamp(line);
      bool is_filled = false;
      for (std::size_t column = 0; column < kinds.size(); ++column) {
        const bool is_read = kinds[column] < expected_.size();
        if (is_read && owners_.contains(stamp))
          entries_.rows[stamp][expected_[kinds[column]].name].insert(layout.place(line));
        if (without_margins(sheet.table[line][column]).empty()) continue;
        is_filled = is_filled || is_read;
        if (!is_read && !stamp.empty()) filled_others.insert(column);
      }
      if (is_filled && is_about_upload(layout, line)) read_row(layout, line, sheet, kinds);
    }
    for (const std::size_t column : filled_others) check_unread(sheet, layout, column);
  }

  SheetEntries take() { return std::move(entries_); }

 private:
  bool is_about_upload(const SheetLayout& layout, std::size_t line) {
    const SheetRow place = layout.place(line);
    const std::string stamp = layout.stamp(line);
    const std::string name = layout.cell(line, "learner");
    const std::string id = layout.cell(line, "id");
    if (is_ruling(layout, line)) {
      entries_.cells.push_back({"", layout.subject(line), "decision", place,
                                in_lower_case(layout.cell(line, "decision"))});
      return false;
    }
    if (stamp.empty() && !names_.contains(name) && !ids_.contains(skeleton_of(id))) {
      entries_.unread.push_back(say("class.row-unread", place.text()));  // such as a total
      return false;
    }
    if (stamp.empty()) refuse_row(place, say("class.row-no-stamp"));
    if (!owners_.contains(stamp)) refuse_row(place, say("class.row-unknown", quoted_cell(stamp)));
    if (names_other(*owners_.at(stamp), name, id))
      refuse_row(place, say("class.row-other", without_margins(quoted_cell(name + " " + id)),
                            owners_.at(stamp)->label()));
    return true;
  }

  // A name may change on the platform, and a spreadsheet turns a long id into 1.23457E+11.
  [[nodiscard]] bool names_other(const Learner& owner, const std::string& name,
                                 const std::string& id) const {
    const bool has_id = !owner.id.empty() && !id.empty() && !has(id, "E+");
    if (has_id && skeleton_of(id) != skeleton_of(owner.id)) return true;
    if (name.empty() || name == owner.name) return false;
    if (names_.contains(name)) return true;
    return owner.id.empty() && !has(name, "E+") && skeleton_of(name) != skeleton_of(owner.name);
  }

  void read_row(const SheetLayout& layout, std::size_t line, const Sheet& sheet,
                const std::vector<std::size_t>& kinds) {
    const std::string stamp = layout.stamp(line);
    const SheetRow place = layout.place(line);
    for (std::size_t column = 0; column < kinds.size(); ++column) {
      const std::string text = without_margins(sheet.table[line][column]);
      if (text.empty() || kinds[column] == expected_.size()) continue;
      const std::string value = read_cell(kinds[column], text, place, entries_.uploads[stamp]);
      entries_.cells.push_back(
          {owners_.at(stamp)->key, stamp, expected_[kinds[column]].name, place, value});
    }
  }

  // Returns the value in its usual spelling.
  std::string read_cell(std::size_t kind, const std::string& text, const SheetRow& place,
                        UploadEntries& typed) const {
    const SheetColumn& column = expected_[kind];
    if (column.max) {
      const std::optional<Hundredths> points = hundredths_in(text);
      if (!points || *points < Hundredths() || *points > *column.max)
        refuse_row(place, say("class.cell-points", quoted_cell(text), column.heading(),
                              column.max->text()));
      (kind < term_.scale.parts.size() ? typed.points[kind] : typed.score)[*points].insert(place);
      return points->text();
    }
    if (column.name == "adjust") {
      const std::optional<Adjustment> adjust = adjustment_in(text);
      const Hundredths max =
          adjust && adjust->is_percentage ? Hundredths::of(100) : term_.scale.max();
      if (!adjust || std::abs(adjust->amount.count) > max.count)
        refuse_row(place, say("class.cell-adjust", quoted_cell(text), term_.scale.max().text()));
      typed.adjust[*adjust].insert(place);
      return adjust->text();
    }
    if (column.name == "remark") {
      typed.remark[printable(text)].insert(place);
      return printable(text);
    }
    assert(column.name == "decision");
    std::string word = in_lower_case(text);
    for (const Decision decision : {Decision::accept, Decision::ignore, Decision::wait}) {
      if (word != decision_word(decision)) continue;
      typed.decision[decision].insert(place);
      return word;
    }
    refuse_row(place, say("class.cell-decision", quoted_cell(text)));
  }

  void check_unread(const Sheet& sheet, const SheetLayout& layout, std::size_t index) {
    const SheetColumn& column = layout.columns()[index];
    if (layout.is_stamp_column(index) || has(" learner id note ", " " + column.name + " ")) return;
    const std::string heading = quoted_cell(sheet.table.front()[index]);
    std::string known;
    for (const SheetColumn& one : expected_) {
      if (!one.max) continue;
      if (in_lower_case(one.name) == column.name)
        throw UsageError(say("class.column-max", sheet.name, heading, one.heading()));
      known += (known.empty() ? "\"" : ", \"") + one.heading() + "\"";
    }
    if (column.max) throw UsageError(say("class.column-part", sheet.name, heading, known));
    entries_.unread.push_back(say("class.column-unread", sheet.name, index + 1, heading));
  }

  const Term& term_;
  const std::vector<SheetColumn> expected_;
  std::map<std::string, const Learner*> owners_;  // by stamp
  std::set<std::string> names_;
  std::set<std::string> ids_;
  SheetEntries entries_;
};

template <class Value>
void add_rows(const Typed<Value>& cell, std::set<SheetRow>& rows) {
  for (const auto& [value, places] : cell) rows.insert(places.begin(), places.end());
}

}  // namespace

std::string SheetColumn::heading() const { return max ? name + " (of " + max->text() + ")" : name; }

std::vector<SheetColumn> sheet_columns(const Scale& scale) {
  std::vector<SheetColumn> columns;
  for (const ScalePart& part : scale.parts) columns.push_back({part.file, part.max});
  columns.insert(columns.end(),
                 {{"decision", {}}, {"adjust", {}}, {"score", scale.max()}, {"remark", {}}});
  return columns;
}

std::string stamp_heading(const std::string& sheet) {
  return "upload (" + sheet.substr(0, sheet.rfind('.')) + ")";
}

void drop_test(const Lab& lab, const std::string& test, Typed<std::string>& dropped) {
  const auto found = std::ranges::find(lab.tests, test, &Test::id);
  if (found == lab.tests.end())
    throw UsageError(say("class.drop-unknown", quoted_cell(test), lab.id));
  dropped[test];
  const auto is_left = [&](const Test& one) {
    return one.task == found->task && !dropped.contains(one.id);
  };
  if (std::ranges::none_of(lab.tests, is_left))
    throw UsageError(say("class.drop-all", found->task));
}

TestRulings test_rulings(const Sheets& sheets, const Lab& lab) {
  TestRulings rulings;
  for (const Sheet& sheet : sheets) {
    const SheetLayout layout(sheet);
    for (std::size_t line = 1; line < sheet.table.size(); ++line) {
      if (!is_ruling(layout, line)) continue;
      const std::string subject = layout.subject(line);
      const bool is_drop = in_lower_case(layout.cell(line, "decision")) == "drop";
      try {
        if (is_drop) drop_test(lab, subject, rulings.dropped);
      } catch (const UsageError& error) {
        refuse_row(layout.place(line), error.what());
      }
      if (!is_drop && std::ranges::count(lab.tasks, subject, &Task::id) == 0)
        refuse_row(layout.place(line), say("class.row-task", subject));
      (is_drop ? rulings.dropped : rulings.accepted)[subject].insert(layout.place(line));
    }
  }
  return rulings;
}

SheetEntries read_entries(const Term& term, const Sheets& sheets) {
  SheetReader reader(term);
  for (const Sheet& sheet : sheets) reader.read(sheet);
  return reader.take();
}

SheetRow row_to_fill(const SheetEntries& entries, const std::string& stamp,
                     const std::string& column) {
  const UploadEntries& typed = entries_of(entries.uploads, stamp);
  std::set<SheetRow> filled;
  if (column == "decision") add_rows(typed.decision, filled);
  if (column == "score") add_rows(typed.score, filled);
  if (!filled.empty()) return *filled.begin();
  const std::set<SheetRow>& rows = entries.rows.at(stamp).at(column);
  assert(!rows.empty());
  return std::ranges::max(rows, {}, [](const SheetRow& one) {
    const std::size_t at = one.sheet.find_first_of("0123456789");
    return std::tuple(at == std::string_view("decisions-").size(), one.sheet.size(), one.sheet);
  });
}

}  // namespace grader
