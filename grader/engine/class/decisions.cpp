// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/decisions.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <array>

namespace grader {
namespace {

const CsvRow decision_headings = {"submission", "id", "decision", "score", "remark", "key"};

constexpr const char* unknown_origin = "#";

}  // namespace

Decisions::Decisions(std::filesystem::path file, const Lab& lab, const ClassRows& learners,
                     const std::string& encoding, std::size_t written_parts)
    : file_(std::move(file)),
      lab_(lab),
      learners_(learners),
      written_parts_(written_parts),
      table_(1, decision_headings) {
  if (std::filesystem::exists(file_))
    table_ = read_table(file_, encoding, decision_headings, &titles_);
  for (const std::string& heading : decision_headings)
    if (column_in(table_.front(), heading) == table_.front().size())
      throw UsageError(say("class.decisions-column", file_.string(), heading));
  for (std::size_t column = 0; column < written_column + written_parts_; ++column) {
    add_column(heading_of(column));
    CsvRow others = table_.front();
    others[column_in(others, heading_of(column))].clear();
    if (column_in(others, heading_of(column)) < others.size())
      throw UsageError(say("class.decisions-column-twice", file_.string(), heading_of(column)));
  }
  for (std::size_t line = 1; line < table_.size(); ++line) {
    try {
      read_line(line);
    } catch (const UsageError& error) {
      throw UsageError(say("class.decisions-row", file_.string(), titles_.size() + line + 1,
                           one_line(error.what())));
    }
  }
}

void Decisions::add_column(const std::string& heading) {
  if (column_in(table_.front(), heading) < table_.front().size()) return;
  for (CsvRow& cells : table_) cells.emplace_back();
  table_.front().back() = heading;
  is_changed_ = true;
}

std::string Decisions::cell(std::size_t line, const std::string& heading) const {
  const std::size_t column = column_in(table_.front(), heading);
  return column < table_.front().size() ? without_margins(table_[line][column]) : "";
}

void Decisions::set_cell(std::size_t line, const std::string& heading, const std::string& text) {
  std::string& old = table_[line][column_in(table_.front(), heading)];
  is_changed_ = is_changed_ || old != text;
  old = text;
}

Decision Decisions::decision_in(std::size_t line) const {
  const std::string score = cell(line, "score");
  Decision decision{cell(line, "decision"), points_in(score), printable(cell(line, "remark"))};
  std::string& word = decision.word;
  word = in_lower_case(word);
  if (!word.empty() && word != "accept" && word != "keep" && word != "drop")
    throw UsageError(say("class.decisions-word", word));
  if (decision.score.empty() && !score.empty())
    throw UsageError(say("class.decisions-score", score));
  for (std::size_t part = 0; part < written_parts_; ++part) {
    const std::string written = cell(line, heading_of(written_column + part));
    if (points_in(written).empty() && !written.empty())
      throw UsageError(say("class.decisions-score", written));
    decision.set_cell(written_column + part, points_in(written));
  }
  return decision;
}

// The keys of all learners that the line could refer to. A line that was copied and only partly
// edited refers to two learners.
std::set<std::string> Decisions::learners_in(std::size_t line) const {
  const std::string key = cell(line, "key");
  if (!key.empty() && key.front() != key_mark) throw UsageError(say("class.decisions-key", key));
  std::set<std::string> meant;
  if (!key.empty() && learners_.contains(key.substr(1))) meant.insert(key.substr(1));
  // An unknown id means that this learner is no longer in the class. Do not fall back to the name,
  // which another learner may share.
  if (meant.empty() && !cell(line, "id").empty() && keys_named(learners_, cell(line, "id")).empty())
    return {};
  for (const char* heading : {"id", "submission"}) {
    std::set<std::string> named = keys_named(learners_, cell(line, heading));
    if (meant.empty() || !named.contains(*meant.begin())) meant.merge(named);
  }
  return meant;
}

void Decisions::read_line(std::size_t line) {
  const Decision decision = decision_in(line);
  const std::string who = cell(line, cell(line, "id").empty() ? "submission" : "id");
  if (decision.word == "drop") {
    lines_[who] = line;
    return note_dropped(who);
  }
  const std::set<std::string> meant = learners_in(line);
  if (decision == Decision()) {
    if (std::ranges::count(lab_.tests, who, &Test::id) > 0) lines_.emplace(who, line);
    if (meant.size() == 1) lines_.emplace(*meant.begin(), line);
    return;
  }
  if (meant.size() != 1)
    throw UsageError(
        say(meant.empty() ? "class.decisions-nobody" : "class.decisions-several", who));
  const std::string& key = *meant.begin();
  if (of(key) != Decision())
    throw UsageError(say("class.decisions-twice", who, titles_.size() + lines_.at(key) + 1));
  lines_[key] = line;
}

void Decisions::note_dropped(const std::string& test) {
  const auto found = std::find_if(lab_.tests.begin(), lab_.tests.end(),
                                  [&](const Test& one) { return one.id == test; });
  if (found == lab_.tests.end()) throw UsageError(say("class.drop-unknown", test, lab_.id));
  dropped_.insert(test);
  const auto is_left = [&](const Test& one) {
    return one.task == found->task && !dropped_.contains(one.id);
  };
  if (std::none_of(lab_.tests.begin(), lab_.tests.end(), is_left))
    throw UsageError(say("class.drop-all", found->task));
}

std::size_t Decisions::line_for(const std::string& subject) {
  if (lines_.contains(subject)) return lines_.at(subject);
  const std::size_t line = lines_[subject] = table_.size();
  table_.emplace_back(table_.front().size());
  set_cell(line, "id", is_test_id(subject) ? subject : as_text_cell(learners_.at(subject).id));
  if (is_test_id(subject)) return line;
  set_cell(line, "submission", as_text_cell(learners_.at(subject).name));
  set_cell(line, "key", key_mark + subject);
  return line;
}

void Decisions::accept(const std::string& key) {
  if (of(key).word == "keep")
    throw UsageError(say("class.reviewed-kept", learners_.at(key).label()));
  if (of(key).word.empty()) set_cell(line_for(key), "decision", "accept");
}

void Decisions::drop(const std::string& test) {
  if (dropped_.contains(test)) return;
  note_dropped(test);
  set(test, word_column, "drop");
}

void Decisions::set(const std::string& subject, std::size_t column, const std::string& text) {
  set_cell(line_for(subject), heading_of(column), text);
}

void Decisions::take(const std::string& subject, std::size_t column, EnteredCell cell) {
  if (is_test_id(subject)) return drop(subject);
  set(subject, column, cell.text);
  if (cell.origin.empty()) cell.origin = unknown_origin;
  taken_[{subject, column}] = std::move(cell);
}

Decision Decisions::of(const std::string& subject) const {
  if (is_test_id(subject)) return {dropped_.contains(subject) ? "drop" : "", "", ""};
  return lines_.contains(subject) ? decision_in(lines_.at(subject)) : Decision();
}

std::vector<EnteredCell> Decisions::entered(const std::string& subject, bool is_recent) const {
  std::string origin = lines_.contains(subject) ? cell(lines_.at(subject), origin_heading) : "";
  if (column_in(table_.front(), origin_heading) == table_.front().size()) origin = unknown_origin;
  if (is_recent) origin.clear();
  const Decision decision = of(subject);
  // The decision `keep` rejects a learner's newer upload. `says_keep` means that the row already
  // said `keep` in the file where these cells were entered. It is false if the `keep` has only just
  // been merged from a co-teacher's copy.
  const bool says_keep = decision.word == "keep" && !taken_.contains({subject, word_column});
  std::vector<EnteredCell> cells;
  for (std::size_t column = 0; column < written_column + written_parts_; ++column) {
    const EnteredCell own{decision.cell(column), in_lower_case(origin), says_keep};
    cells.push_back(taken_.contains({subject, column}) ? taken_.at({subject, column}) : own);
  }
  return cells;
}

std::vector<std::string> Decisions::subjects() const {
  std::vector<std::string> found;
  for (const auto& [subject, line] : lines_) found.push_back(subject);
  return found;
}

std::string Decisions::label_of(const std::string& subject) const {
  return is_test_id(subject) ? subject : learners_.at(subject).label();
}

std::string Decisions::revision_of(const std::string& subject) const {
  return lines_.contains(subject) ? cell(lines_.at(subject), "revision") : "";
}

bool Decisions::names_assignment(const std::string& name) const {
  static const Pattern form("([a-z0-9_+.-]+)#[0-9a-f.]+");
  constexpr std::size_t origin_bytes_max = 400;
  bool is_named = false;
  for (std::size_t line = 1; line < table_.size(); ++line) {
    const auto found =
        form.match(in_lower_case(cell(line, origin_heading).substr(0, origin_bytes_max)));
    if (found && (*found)[1] != name)
      throw UsageError(say("class.decisions-other", file_.string(), (*found)[1], name));
    is_named = is_named || found;
  }
  return is_named;
}

void Decisions::save(const ClassRows& rows, const RowHistories& versions,
                     const std::string& assignment) {
  std::multimap<std::string, std::string> keys_by_name;
  for (const auto& [key, row] : rows) keys_by_name.emplace(row.label(), key);
  for (const auto& [name, key] : keys_by_name) line_for(key);
  add_column(origin_heading);
  for (const auto& [subject, line] : lines_)
    if (versions.contains(subject))
      set_cell(line, origin_heading, origin_of(assignment, versions.at(subject)));
  CsvTable whole = titles_;
  whole.insert(whole.end(), table_.begin(), table_.end());
  if (is_changed_) write_synced(file_, csv_of(whole));
}

std::string heading_of(std::size_t column) {
  if (column > written_column) return "written " + std::to_string(column - written_column + 1);
  return std::array{"decision", "score", "remark", "written"}[column];
}

std::string as_text_cell(const std::string& text) {
  return text.empty() ? "" : read_csv(csv_text(text)).front().front();
}

}  // namespace grader
