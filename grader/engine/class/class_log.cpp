// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/class/class_log.hpp>

#include <nlohmann/json.hpp>

#include <ranges>

namespace grader {

NLOHMANN_JSON_SERIALIZE_ENUM(Logged, {{Logged::grade, "grade"},
                                      {Logged::cell, "cell"},
                                      {Logged::exported, "exported"},
                                      {Logged::comment, "comment"}})
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LogLine, kind, learner, to, why, sheet, subject, column, from,
                                   time)

ClassLog::ClassLog(const std::vector<LogLine>& lines) {
  for (const LogLine& line : lines) append(line);
}

ClassLog::Subject ClassLog::subject_of(const LogLine& line) {
  return {line.kind, line.learner, line.sheet, line.subject, line.column};
}

void ClassLog::append(const LogLine& line) {
  lines_.push_back(line);
  values_[subject_of(line)].push_back(line.to);
}

void ClassLog::note(LogLine line) {
  const auto before = values_.find(subject_of(line));
  line.from = before == values_.end() ? "" : before->second.back();
  if (line.from != line.to) append(line);
}

void ClassLog::note_cells(const std::vector<FilledCell>& cells) {
  std::map<Subject, std::set<std::string>> now;  // a sheet may have two rows for one upload
  for (const auto& [subject, values] : values_)
    if (std::get<Logged>(subject) == Logged::cell) now[subject];
  for (const FilledCell& cell : cells)
    now[{Logged::cell, cell.learner, cell.place.sheet, cell.subject, cell.column}].insert(
        cell.text);
  for (const auto& [cell, texts] : now) {
    const auto& [kind, learner, sheet, subject, column] = cell;
    std::string joined;
    for (const std::string& text : texts) joined += (joined.empty() ? "" : "; ") + text;
    note({kind, learner, joined, "", sheet, subject, column});
  }
}

void ClassLog::date_new_lines(const std::string& time) {
  for (LogLine& line : lines_)
    if (line.time.empty()) line.time = time;
}

const std::vector<std::string>& ClassLog::values_of(Logged kind, const std::string& learner) const {
  static const std::vector<std::string> none;
  const auto found = values_.find({kind, learner, "", "", ""});
  return found == values_.end() ? none : found->second;
}

std::string ClassLog::last(Logged kind, const std::string& learner) const {
  std::string last;
  for (const std::string& value : values_of(kind, learner))
    if (!value.empty()) last = value;
  return last;
}

std::set<Hundredths> ClassLog::grades_of(const std::string& learner) const {
  std::set<Hundredths> grades;
  for (const Logged kind : {Logged::grade, Logged::exported})
    for (const std::string& value : values_of(kind, learner))
      if (const std::optional<Hundredths> grade = hundredths_in(value)) grades.insert(*grade);
  return grades;
}

std::set<std::string> ClassLog::comments_of(const std::string& learner) const {
  const std::vector<std::string>& comments = values_of(Logged::comment, learner);
  return {comments.begin(), comments.end()};
}

ClassLog read_log(const std::filesystem::path& file) {
  std::vector<LogLine> lines;
  if (!std::filesystem::exists(file)) return ClassLog();
  for (const std::string& text : lines_of(read_text(file))) {
    try {
      lines.push_back(nlohmann::json::parse(text).get<LogLine>());
    } catch (const nlohmann::json::exception&) {
      continue;  // the next run logs the present value again
    }
  }
  return ClassLog(lines);
}

void write_log(const std::filesystem::path& file, const ClassLog& log) {
  std::string text;
  for (const LogLine& line : log.lines())
    text +=
        nlohmann::json(line).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
  write_synced(file, text);
}

}  // namespace grader
