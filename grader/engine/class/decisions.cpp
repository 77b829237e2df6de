// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/decisions.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <charconv>

namespace grader {
namespace {

const CsvRow decision_headings = {"submission", "id", "decision", "score", "remark", "key"};

std::string as_text_cell(const std::string& text) {
  return text.empty() ? "" : read_csv(csv_text(text)).front().front();
}

// Each column that holds a decision, with its cell.
DecidedCells decided_cells(const Decision& decision, std::size_t written_parts) {
  DecidedCells cells = {
      {"decision", decision.word}, {"score", decision.score}, {"remark", decision.remark}};
  for (std::size_t part = 0; part < written_parts; ++part)
    cells.emplace_back(written_heading(part), decision.written_for(part));
  return cells;
}

}  // namespace

Decisions::Decisions(std::filesystem::path file, const Lab& lab, const ClassRows& learners,
                     const std::string& encoding, std::size_t written_parts)
    : file_(std::move(file)),
      lab_(lab),
      learners_(learners),
      written_parts_(written_parts),
      table_(1, decision_headings) {
  std::vector<std::string> names;
  for (const auto& [key, row] : learners) names.push_back(row.name);
  if (std::filesystem::exists(file_))
    table_ = read_table(file_, encoding, names, decision_headings, &titles_);
  for (const std::string& heading : decision_headings)
    if (column_in(table_.front(), heading) == table_.front().size())
      throw UsageError(say("class.decisions-column", file_.string(), heading));
  for (std::size_t part = 0; part < written_parts_; ++part) add_column(written_heading(part));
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
  return without_margins(table_[line][column_in(table_.front(), heading)]);
}

void Decisions::set_cell(std::size_t line, const std::string& heading, const std::string& text) {
  table_[line][column_in(table_.front(), heading)] = text;
  is_changed_ = true;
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
    const std::string written = cell(line, written_heading(part));
    if (points_in(written).empty() && !written.empty())
      throw UsageError(say("class.decisions-score", written));
    decision.set_written(part, points_in(written));
  }
  return decision;
}

// All whom the line may mean. One that was copied and changed in part means two.
std::set<std::string> Decisions::learners_in(std::size_t line) const {
  const std::string key = cell(line, "key");
  if (!key.empty() && key.front() != key_mark) throw UsageError(say("class.decisions-key", key));
  std::set<std::string> meant;
  if (!key.empty() && learners_.contains(key.substr(1))) meant.insert(key.substr(1));
  // The line of somebody who has left must not pass to a namesake.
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
  if (decision.word == "drop") return note_dropped(who);
  const std::set<std::string> meant = learners_in(line);
  if (decision == Decision()) {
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

std::size_t Decisions::add_line() {
  table_.emplace_back(table_.front().size());
  return table_.size() - 1;
}

std::size_t Decisions::line_for(const std::string& key) {
  if (lines_.contains(key)) return lines_.at(key);
  const std::size_t line = lines_[key] = add_line();
  set_cell(line, "submission", as_text_cell(learners_.at(key).name));
  set_cell(line, "id", as_text_cell(learners_.at(key).id));
  set_cell(line, "key", key_mark + key);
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
  const std::size_t line = add_line();
  set_cell(line, "id", test);
  set_cell(line, "decision", "drop");
}

void Decisions::set(const std::string& key, const std::string& heading, const std::string& text) {
  set_cell(line_for(key), heading, text);
}

std::string Decisions::revision_of(const std::string& key) const {
  const bool has_column = column_in(table_.front(), revision_heading) < table_.front().size();
  return has_column && lines_.contains(key) ? cell(lines_.at(key), revision_heading) : "";
}

void Decisions::revise(const std::string& key) {
  const std::string text = revision_of(key);
  std::uint32_t revision = 0;
  std::from_chars(text.data(), text.data() + text.size(), revision);
  add_column(revision_heading);
  set_cell(line_for(key), revision_heading, std::to_string(revision + 1));
}

void Decisions::add_revisions_to(CsvTable& table, const std::string& origin) const {
  table.front().insert(table.front().end(), {revision_heading, origin_heading});
  for (std::size_t line = 1; line < table.size(); ++line) {
    const std::string& key = table[line].front();
    table[line].push_back(key.empty() ? "" : revision_of(key.substr(1)));
    table[line].push_back(origin);
  }
}

DecidedCells Decisions::cells_of(const std::string& key) const {
  return decided_cells(of(key), written_parts_);
}

std::set<std::string> Decisions::origins() const {
  static const Pattern form("[a-z0-9_+.-]+#[0-9a-f]+");
  constexpr std::size_t origin_bytes_max = 400;
  std::set<std::string> found;
  if (column_in(table_.front(), origin_heading) == table_.front().size()) return found;
  for (std::size_t line = 1; line < table_.size(); ++line) {
    const std::string text = in_lower_case(cell(line, origin_heading));
    if (text.size() <= origin_bytes_max && form.matches(text)) found.insert(text);
  }
  return found;
}

Decision Decisions::of(const std::string& key) const {
  return lines_.contains(key) ? decision_in(lines_.at(key)) : Decision();
}

void Decisions::save(const ClassRows& rows, const std::string& origin) {
  std::multimap<std::string, std::string> keys_by_name;
  for (const auto& [key, row] : rows) keys_by_name.emplace(row.label(), key);
  for (const auto& [name, key] : keys_by_name) line_for(key);
  add_column(origin_heading);
  for (std::size_t line = 1; line < table_.size(); ++line)
    if (cell(line, origin_heading) != origin) set_cell(line, origin_heading, origin);
  CsvTable whole = titles_;
  whole.insert(whole.end(), table_.begin(), table_.end());
  if (is_changed_) write_synced(file_, csv_of(whole));
}

std::string written_heading(std::size_t part) {
  return part == 0 ? "written" : "written " + std::to_string(part + 1);
}

CsvTable decision_table(const ClassRows& rows, const std::set<std::string>& dropped,
                        std::size_t written_parts) {
  CsvTable table(1, CsvRow{"key", "submission", "id"});
  for (const auto& [heading, text] : decided_cells({}, written_parts)) table[0].push_back(heading);
  for (const auto& [key, row] : rows) {
    if (row.decision == Decision()) continue;
    table.push_back({key_mark + key, as_text_cell(row.name), as_text_cell(row.id)});
    for (const auto& [heading, text] : decided_cells(row.decision, written_parts))
      table.back().push_back(text);
  }
  for (const std::string& test : dropped) {
    table.push_back({"", "", test, "drop"});
    table.back().resize(table.front().size());
  }
  return table;
}

}  // namespace grader
