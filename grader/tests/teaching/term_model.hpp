// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A model of grading over a school term, against which generated_term_test.cpp checks `class`. For
// each grading decision, the model remembers which work and which maximum the person saw when they
// entered the decision (docs/decisions/0089).
//
// Interface:
//   TermModel model(room)
//   model.enter(person, ..)      the teacher edits decisions.csv, or an assistant edits their copy
//   model.copy(person)           gives an assistant a fresh copy of decisions.csv
//   model.overwrite(person)      saves an assistant's copy over decisions.csv
//   model.run(options, person)   runs `class` twice, with --merge of that assistant's copy
//
// run() throws a TermFault if the grader has broken one of the model's rules.
// Thread rule: not thread-safe; use each object from one thread.
#pragma once

#include <grader/tests/teaching/recorded_class.hpp>

#include <algorithm>
#include <cmath>

namespace grader::recorded {

constexpr std::size_t teacher = 0;  // the other persons are assistants
constexpr std::size_t person_count = 3;
enum Column : std::size_t { word, score, remark, part_one, part_two, column_count };
const std::array<std::string, column_count> headings = {"decision", "score", "remark", "written",
                                                        "written 2"};

struct TermFault {
  std::string rule;
  std::string details;
};

struct Seen {
  int code = 0;
  int answer = 0;
  int max = 0;
  std::array<int, 2> written_points = {};
};

struct Value {
  std::string text;
  Seen seen;
  std::string text_at_first;  // the text when the grader last wrote the file
  Seen seen_at_first;
};

struct Line {
  std::array<Value, column_count> values;
  Seen shown;
};

using Sheet = std::map<std::size_t, Line>;  // by learner

// Returns true if the value was entered for code or a written answer that has since changed. This
// function and is_outdated() model the table in docs/grading.md, "Held decisions".
inline bool has_other_work(std::size_t column, const Value& value, const Seen& now) {
  if (value.text.empty() || value.text == "keep" || column == remark) return false;
  return value.seen.answer != now.answer || (column < remark && value.seen.code != now.code);
}

inline bool is_outdated(std::size_t column, const Value& value, const Seen& now) {
  if (has_other_work(column, value, now)) return true;
  if (value.text.empty() || column == word || column == remark) return false;
  if (column == score) return value.text != "0" && value.seen.max != now.max;
  return value.seen.written_points[column - part_one] != now.written_points[column - part_one];
}

inline Seen seen_in(const ClassRow& row) {
  return {std::stoi(row.submission),
          std::stoi(row.files.at(0).checksum),
          std::stoi(row.max),
          {row.written_maxima.at(0), row.written_maxima.at(1)}};
}

inline std::array<std::string, column_count> texts_in(const ClassRow& row) {
  const Decision& decision = row.decision;
  return {decision.word, decision.score, decision.remark, decision.written_for(0),
          decision.written_for(1)};
}

class TermModel {
 public:
  explicit TermModel(RecordedClass& room) : room_(room) {}

  void enter(std::size_t person, std::size_t learner, std::size_t column, const std::string& text) {
    if (!sheets_[person].contains(learner)) return;
    CsvTable table = room_.read(file_of(person));
    cell_in(table, learner, column) = text;
    room_.write(file_of(person), table);
    Line& line = sheets_[person][learner];
    Value& value = line.values[column];
    value.text = text;
    value.seen = text == value.text_at_first ? value.seen_at_first : line.shown;
  }

  void copy(std::size_t person) { save_as(teacher, person); }
  void overwrite(std::size_t person) { save_as(person, teacher); }

  void run(TermOptions options, std::size_t merged = teacher) {
    const Sheet copy = merged == teacher ? Sheet() : sheets_[merged];
    if (has_decision(copy)) options.merge = room_.path(file_of(merged)).string();
    const Run now = room_.run(options);
    summary_ = now.summary;
    for (std::size_t learner = 0; learner < learner_count; ++learner) {
      if (!room_.term.uploads[learner]) continue;
      const Line line = line_after_run(learner, copy, options);
      check_row(learner, line, now.rows.at(key_of(learner)), options);
      sheets_[teacher][learner] = last_[learner] = line;
    }
    rows_ = now.rows;
    require(room_.run(options).files == now.files, "a second run changes nothing", "");
  }

 private:
  static std::string file_of(std::size_t person) {
    return person == teacher ? "decisions.csv" : "copy-" + std::to_string(person) + ".csv";
  }

  static bool has_decision(const Sheet& sheet) {
    for (const auto& [learner, line] : sheet)
      for (const Value& value : line.values)
        if (!value.text.empty() || !value.text_at_first.empty()) return true;
    return false;
  }

  static std::string& cell_in(CsvTable& table, std::size_t learner, std::size_t column) {
    const auto is_it = [&](const CsvRow& cells) { return cells.front() == name_of(learner); };
    return std::ranges::find_if(table, is_it)->at(column_in(table.front(), headings[column]));
  }

  void save_as(std::size_t source, std::size_t target) {
    if (sheets_[source].empty()) return;
    room_.write(file_of(target), room_.read(file_of(source)));
    sheets_[target] = sheets_[source];
  }

  void require(bool holds, const char* rule, const std::string& subject) const {
    if (!holds) throw TermFault{rule, subject + "\n" + summary_};
  }

  [[nodiscard]] bool names(std::size_t learner, std::size_t column, const std::string& text) const {
    return std::ranges::any_of(lines_of(summary_), [&](const std::string& line) {
      return has(line, name_of(learner)) && has(line, text) &&
             has(line, column < part_one ? headings[column] : "written");
    });
  }

  // The newest upload counts, unless the row says `keep`.
  [[nodiscard]] Seen latest(std::size_t learner, bool is_kept) const {
    const Term& term = room_.term;
    Seen now{term.uploads[learner]->code, term.uploads[learner]->answer,
             term.task_points + term.written_points[0] + term.written_points[1],
             term.written_points};
    if (!is_kept || !rows_.contains(key_of(learner))) return now;
    const Seen published = seen_in(rows_.at(key_of(learner)));
    return {published.code, published.answer, now.max, now.written_points};
  }

  // Returns the value of a cell in `from`, together with the work that the value was entered for.
  // If decisions.csv had the same value after the last run, it still refers to the same work. A
  // value that is entered together with `keep` refers to the kept upload.
  Value arrival(std::size_t learner, const Line& from, std::size_t column) {
    Value value = from.values[column];
    const Line& last = last_[learner];
    if (value.text == last.values[column].text) return last.values[column];
    const Value& decision = from.values[word];
    if (decision.text != "keep" || decision.text_at_first == "keep") return value;
    const Seen kept = latest(learner, true);
    if (value.text != value.text_at_first && !has_other_work(column, value, last.shown))
      value.seen = {kept.code, kept.answer, value.seen.max, value.seen.written_points};
    return value;
  }

  Line line_after_run(std::size_t learner, const Sheet& copy, const TermOptions& options) {
    CsvTable table = room_.read(file_of(teacher));
    const Line own = sheets_[teacher][learner];
    const Line other = copy.contains(learner) ? copy.at(learner) : Line();
    Line line{{}, latest(learner, cell_in(table, learner, word) == "keep")};
    for (std::size_t column = 0; column < column_count; ++column) {
      const std::string text = cell_in(table, learner, column);
      const std::string cell = name_of(learner) + ", " + headings[column];
      const Value& theirs = other.values[column];
      const std::string& ours = own.values[column].text;
      const bool is_new = !known_.contains(cell + theirs.text);
      const bool is_taken = ours.empty() && !theirs.text.empty() && (is_new || !text.empty());
      Value& value = line.values[column] = arrival(learner, is_taken ? other : own, column);
      for (const std::string& one : {last_[learner].values[column].text, ours, theirs.text})
        require(one.empty() || one == text || names(learner, column, one),
                "no value vanishes without a word", cell + " " + one);
      const bool is_cleared = theirs.text.empty() && !theirs.text_at_first.empty();
      require(!is_cleared || ours.empty() || names(learner, column, ours),
              "a cell that an assistant has cleared is listed", cell);
      known_.insert(cell + value.text);
      settle(column, value, line.shown, options);
      require(value.text == text, "decisions.csv has what was entered or merged", cell);
      known_.insert(cell + text);
      value = {text, value.seen, text, value.seen};
    }
    return line;
  }

  static void settle(std::size_t column, Value& value, const Seen& now, const TermOptions& with) {
    if (!is_outdated(column, value, now)) return;
    const bool is_rescaled = !with.written_points.empty() && !has_other_work(column, value, now);
    if (!is_rescaled && with.held.empty()) return;
    const auto max_in = [&](const Seen& seen) {
      return column == score ? seen.max : seen.written_points[column - part_one];
    };
    if (!is_rescaled && with.held == "drop") {
      value.text.clear();
    } else if (with.written_points == "scale" && column != word) {
      const std::int64_t hundredths = std::llround(std::stod(value.text) * 100);
      value.text = Points(hundredths * max_in(now), std::int64_t{100} * max_in(value.seen)).text();
    }
    value.seen = now;
  }

  void check_row(std::size_t learner, const Line& line, const ClassRow& row,
                 const TermOptions& options) {
    const auto texts = texts_in(row);
    bool is_held = false;
    bool has_news = false;  // true if a new or changed decision takes effect in this run
    for (std::size_t column = 0; column < column_count; ++column) {
      const Value& value = line.values[column];
      const std::string cell = name_of(learner) + ", " + headings[column] + " " + value.text;
      const bool is_old = is_outdated(column, value, line.shown);
      const bool applies = !is_old && !is_outdated(column, value, seen_in(row));
      Value& counted = counted_[learner].values[column];
      has_news = has_news || (applies && counted.text != value.text);
      has_news = has_news || (counted.text == "keep" && value.text != "keep");
      if (applies || counted.text != texts[column]) counted = value;
      if (texts[column].empty()) counted.text.clear();
      require(counted.text == texts[column] && !is_outdated(column, counted, seen_in(row)),
              "no published grade rests on an outdated decision", cell);
      require(!applies || texts[column] == value.text, "a current decision applies at once", cell);
      require(!is_old || (!row.pending.empty() && names(learner, column, value.text)),
              "an outdated decision is held and listed", cell);
      is_held = is_held || is_old;
    }
    if (is_held && !has_news)
      require(row.grade() == rows_.at(key_of(learner)).grade(), "a held grade stays", row.name);
    require(is_held || !options.publishes_all || row.pending.empty(), "nothing else is held",
            row.name);
    require(is_held || !has(row.pending, "given"), "nothing else is held", row.name);
  }

  RecordedClass& room_;
  std::array<Sheet, person_count> sheets_;
  Sheet last_;                   // decisions.csv after the last run
  Sheet counted_;                // the decisions in the published rows
  ClassRows rows_;               // published by the last run
  std::set<std::string> known_;  // each (learner, column, value) that any run has read so far
  std::string summary_;
};

}  // namespace grader::recorded
