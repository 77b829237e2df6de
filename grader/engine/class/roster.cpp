// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/roster.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <cctype>
#include <clocale>
#include <cwctype>

namespace grader {
const CsvRow roster_headings = {"ID",        "Username",   "Student",   "Students", "Student ID",
                                "ID number", "Identifier", "Number",    "Name",     "Names",
                                "Full name", "First name", "Last name", "Surname",  "Learner",
                                "姓名",      "学号"};

namespace {

// Matches whole words only: 101 is in "101张三.zip" but not in "1012.zip", and 张三 is not in
// "张三丰.zip".
bool has_whole_word(const std::string& name, const std::string& word) {
  const auto kind = [](char c) {
    const auto byte = static_cast<unsigned char>(c);
    if (std::isdigit(byte) != 0) return '0';
    return byte >= 0x80 || std::isalpha(byte) != 0 ? 'a' : ' ';
  };
  for (std::size_t at = name.find(word); at != std::string::npos; at = name.find(word, at + 1))
    if ((at == 0 || kind(name[at - 1]) != kind(word.front())) &&
        kind(name[at + word.size()]) != kind(word.back()))
      return true;
  return name == word;
}

// Reduces a name to its lower-case letters and digits, because platforms change names. Canvas
// writes "Étudiant, Zoë" as "étudiantzoë", and Moodle drops the apostrophe of "O'Holt".
std::u32string letters_of_name(const std::string& name) {
  static const locale_t unicode = ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
  const std::string lower = in_lower_case(name);
  std::u32string letters;
  for (std::size_t at = 0; at < lower.size();) {
    const char32_t c = next_character(lower, at);
    if (c < 0x80 ? std::isalnum(static_cast<int>(c)) == 0 : c == U'\u00A0' || c == U'’') continue;
    letters += unicode != nullptr ? static_cast<char32_t>(::towlower_l(c, unicode)) : c;
  }
  return letters;
}

bool is_all_digits(const std::string& word) {
  return word.find_first_not_of("0123456789") == std::string::npos;
}

// Finds the column of names by its heading. Failing that, takes the column with the most distinct
// cells that could be names.
std::size_t column_of_names(const CsvTable& roster) {
  for (const char* heading : {"Student", "Students", "Full name", "Name", "Names", "Learner",
                              "姓名", "Last name", "Surname", "First name"})
    if (const std::size_t column = column_in(roster[0], heading); column < roster[0].size())
      return column;
  std::pair<std::size_t, std::size_t> best;  // the count of names, and the column
  for (std::size_t column = 0; column < roster[0].size(); ++column) {
    std::set<std::string> names;
    for (const CsvRow& cells : roster)
      if (cells[column].find_first_of("0123456789@") == std::string::npos)
        names.insert(cells[column]);
    if (names.size() > best.first) best = {names.size(), column};
  }
  return 2 * best.first > roster.size() + 1 ? best.second : roster[0].size();
}

class RosterMatcher {
 public:
  RosterMatcher(const CsvTable& roster, const Learners& rows)
      : roster_(roster), rows_(rows), names_(column_of_names(roster)) {
    for (const auto& [key, row] : rows) {
      by_name_[letters_of_name(row.name)].insert(key);
      if (row.id.empty()) {
        by_name_[letters_of_name(row.name.substr(0, row.name.rfind('.')))].insert(key);
        without_id_.emplace(key, row.name);
      }
      const std::size_t zeros = std::min(row.id.find_first_not_of('0'), row.id.size());
      for (const std::string& id : {row.id, row.id.substr(zeros), "Participant " + row.id})
        by_id_[in_lower_case(id)].insert(key);
    }
    by_name_.erase(U"");
  }

  // Matches the roster with the submissions, identifying a learner by the columns `first` to
  // `last`.
  Attendance by_columns(std::size_t first, std::size_t last) const {
    Attendance result;
    std::map<std::string, std::set<CsvRow>> namesakes;
    std::set<std::string> found;
    for (const CsvRow& cells : roster_) {
      const std::string who =
          id_in(first == last ? cells[first] : cells[first] + " " + without_margins(cells[last]));
      if (who.empty() || is_no_learner(cells) || !namesakes[who].insert(cells).second) continue;
      const std::set<std::string> keys = submissions_of(who);
      found.insert(keys.begin(), keys.end());
      const std::size_t count = namesakes[who].size();
      if (count == 1 && !keys.empty()) ++result.present;
      if (count <= keys.size() || (count > 1 && is_all_digits(who))) continue;
      const bool is_name = names_ == cells.size() || (first <= names_ && names_ <= last);
      std::string label = is_name ? who : without_margins(cells[names_]) + " (" + who + ")";
      if (!keys.empty()) label = say("class.roster-namesake", who);
      if (&cells == &roster_.front() && !is_all_digits(who)) {
        // A word at the top of a column of numbers is a heading, not a learner.
        if (is_all_digits(id_in(roster_.back()[first]))) continue;
        label = say("class.roster-first-row", label);
      }
      result.absent.push_back(one_line(label));
    }
    for (const auto& [key, row] : rows_)
      if (!found.contains(key)) result.strangers.push_back(row.label());
    return result;
  }

 private:
  // "Student, Test" is Canvas' account for its student view.
  bool is_no_learner(const CsvRow& cells) const {
    for (const char* name : {"Student, Test", "Points Possible"})
      if (column_in(cells, name) < cells.size()) return true;
    return cells == roster_.front() && std::ranges::any_of(roster_headings, [&](const auto& word) {
             return column_in(cells, word) < cells.size();
           });
  }

  std::set<std::string> submissions_of(const std::string& who) const {
    if (const auto id = by_id_.find(in_lower_case(who)); id != by_id_.end()) return id->second;
    constexpr std::size_t name_bytes_max = 200;
    for (std::size_t at = 0; at < name_bytes_max; at = who.find_first_of(", ", at + 1)) {
      const auto name = by_name_.find(letters_of_name(who.substr(at) + who.substr(0, at)));
      if (name != by_name_.end()) return name->second;
    }
    std::set<std::string> keys;
    for (const auto& [key, name] : without_id_)
      if (has_whole_word(name, who)) keys.insert(key);
    return keys;
  }

  const CsvTable& roster_;
  const Learners& rows_;
  const std::size_t names_;  // the column of names; one past the last column if there is none
  std::map<std::string, std::set<std::string>> by_id_;  // maps an id to the keys of its rows
  std::map<std::u32string, std::set<std::string>> by_name_;
  std::map<std::string, std::string> without_id_;  // names, by key
};

}  // namespace

Attendance attendance(const CsvTable& roster, const Learners& rows) {
  constexpr std::size_t columns_tried_max = 8;
  Attendance best;
  if (roster.empty()) return best;
  const RosterMatcher matcher(roster, rows);
  const auto try_columns = [&](std::size_t first, std::size_t last) {
    if (last >= roster[0].size()) return;
    Attendance other = matcher.by_columns(first, last);
    if (other.present > best.present) best = std::move(other);
  };
  for (const char* heading : {"ID", "Username"})
    try_columns(column_in(roster[0], heading), column_in(roster[0], heading));
  for (std::size_t column = 0; column < columns_tried_max; ++column) {
    try_columns(column, column + 1);
    try_columns(column, column);
  }
  return best;
}

}  // namespace grader
