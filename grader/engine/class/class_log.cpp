// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_log.hpp>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace grader {

NLOHMANN_JSON_SERIALIZE_ENUM(Logged, {{Logged::grade, "grade"},
                                      {Logged::cell, "cell"},
                                      {Logged::exported, "exported"},
                                      {Logged::comment, "comment"}})
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LogLine, kind, learner, to, why, sheet, subject, column, from,
                                   time)

ClassLog::ClassLog(const std::vector<LogLine>& lines) : first_new_(lines.size()) {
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

ClassLog read_log(const std::filesystem::path& folder) {
  std::vector<LogLine> lines;
  for (const std::filesystem::path& file : files_under(folder)) {
    if (file.extension() != ".jsonl") continue;
    for (const std::string& text : lines_of(read_text(file))) {
      try {
        lines.push_back(nlohmann::json::parse(text).get<LogLine>());
      } catch (const nlohmann::json::exception&) {
        continue;  // the next run logs the present value again
      }
    }
  }
  return ClassLog(lines);
}

// A run in a copy of the folder may take the same number, so the name has a hash too.
void append_log(const std::filesystem::path& folder, const ClassLog& log) {
  std::string text;
  for (std::size_t i = log.first_new(); i < log.lines().size(); ++i)
    text += nlohmann::json(log.lines()[i])
                .dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) +
            "\n";
  if (text.empty()) return;
  long last = 0;
  for (const std::filesystem::path& file : files_under(folder))
    if (file.extension() == ".jsonl") last = std::max(last, std::atol(file.filename().c_str()));
  Sha256 hash;
  hash.add(text);
  write_synced(folder / fmt::format("{:06}-{:.8}.jsonl", last + 1, hash.hex()), text);
}

}  // namespace grader
