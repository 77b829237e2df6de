// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Parses teacher/assignments.ini. A line `[name]` begins an assignment, and the other lines have
// the form `key = value`.
#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/teacher/readers.hpp>
#include <grader/report/printable.hpp>

#include <fmt/ranges.h>

#include <sstream>

namespace grader {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t setting_bytes_max = 1000;

// The line without its comment. Tabs, and no-break spaces pasted from a web page, become spaces.
std::string setting_in(std::string line) {
  for (const std::string_view blank : {"\u00A0", "\t"})
    while (has(line, blank)) line.replace(line.find(blank), blank.size(), " ");
  line = without_margins(line.substr(0, line.find(" # ")));
  return line.starts_with('#') || line.starts_with(';') ? "" : line;
}

// Normalises a keyword: "All-or-nothing" becomes "all or nothing".
std::string as_keyword(std::string text) {
  for (char& c : text)
    if (c == '-' || c == '_') c = ' ';
  const std::vector<std::string> words = listed_words(in_lower_case(text));
  return fmt::format("{}", fmt::join(words, " "));
}

class AssignmentsReader {
 public:
  explicit AssignmentsReader(const Course& course) : course_(course) {}

  Syllabus read() {
    for (const std::string& line : lines_of(teacher_text(course_, assignments_file))) {
      ++line_;
      if (line.size() > setting_bytes_max) fail(say("teacher.long-line", setting_bytes_max));
      const std::string setting = setting_in(line);
      const std::size_t sign = setting.find('=');
      if (setting.starts_with('[') && setting.ends_with(']'))
        begin(in_lower_case(without_margins(setting.substr(1, setting.size() - 2))));
      else if (sign != std::string::npos)
        set(as_keyword(setting.substr(0, sign)), without_margins(setting.substr(sign + 1)));
      else if (!setting.empty())
        fail(say("teacher.no-setting"));
    }
    finish();
    return syllabus_;
  }

 private:
  [[noreturn]] void fail(const std::string& sentence) const {
    throw mistake_at(assignments_file, line_, sentence);
  }

  Assignment& current() {
    if (syllabus_.assignments.empty()) fail(say("teacher.no-assignment"));
    return syllabus_.assignments.back();
  }

  void begin(const std::string& name) {
    static const Pattern form("[a-z][a-z0-9_-]{0,29}");
    finish();
    if (!form.matches(name)) fail(say("teacher.bad-name", name));
    if (has(" all lab task test mine build my_tests ", " " + name + " ") || syllabus_.named(name))
      fail(say("teacher.name-taken", name));
    syllabus_.assignments.emplace_back().name = name;
    first_line_ = line_;
    keys_.clear();
  }

  void finish() {
    if (syllabus_.assignments.empty()) return;
    if (current().tasks.empty() && current().written.empty())
      throw mistake_at(assignments_file, first_line_, say("teacher.no-tasks", current().name));
    for (const AssignedTask& task : current().tasks)
      if (given_at_.contains(task.id))
        throw mistake_at(assignments_file, given_at_.at(task.id),
                         say("teacher.given-graded", task.id, current().name));
  }

  void set(const std::string& key, const std::string& value) {
    if (!keys_.insert(key).second && key != "written") fail(say("teacher.key-twice", key));
    if (course_.task(key) != nullptr)
      assign(key, value);
    else if (key == "title")
      current().title = one_line(value);
    else if (key == "due")
      current().due = one_line(value);
    else if (key == "reading")
      current().reading = one_line(value);
    else if (key == "written")
      ask_in_writing(value);
    else if (key == "files")
      add_files(value);
    else if (key == "given")
      give(value);
    else if (key == "withhold hints")
      syllabus_.without_hints.merge(tasks_listed(value));
    else if (key == "withhold answers")
      syllabus_.without_answers.merge(tasks_listed(value));
    else
      fail(say("teacher.unknown-key", key));
  }

  void assign(const std::string& task, const std::string& value) {
    if (const Assignment* const other = syllabus_.of_task(task))
      fail(say("teacher.task-twice", task, other->name));
    const std::string number = value.substr(0, value.find_first_of(", "));
    const std::string rule = as_keyword(value.substr(number.size()));
    if (small_number_in(number) == 0 || (!rule.empty() && rule != "all or nothing"))
      fail(say("teacher.bad-points", task));
    current().tasks.push_back({task, small_number_in(number), !rule.empty()});
  }

  void ask_in_writing(const std::string& value) {
    const std::size_t comma = value.rfind(',');
    const std::string name = without_margins(value.substr(0, comma));
    const int points = small_number_in(without_margins(value.substr(comma + 1)));
    if (!name.ends_with(".md") || points == 0) fail(say("teacher.bad-written"));
    const std::string file = file_named(name);
    const std::string questions = read_text(course_.root / teacher_folder / file);
    current().written.push_back({file, points, checksum_of_questions(questions)});
  }

  void add_files(const std::string& value) {
    std::istringstream names(value);
    for (std::string name; std::getline(names, name, ',');)
      current().files.push_back(file_named(without_margins(name)));
  }

  std::string file_named(const std::string& name) {
    const fs::path folder = fs::canonical(course_.root / teacher_folder);
    std::error_code absent;
    const fs::path path = fs::canonical(folder / name, absent);
    std::string inside = path.lexically_relative(folder).generic_string();
    if (absent || !fs::is_regular_file(path) || inside.starts_with(".."))
      fail(say("teacher.no-file", name));
    const std::string file = teacher_folder + inside;
    if (file == assignments_file || file.starts_with(private_tests_folder))
      fail(say("teacher.file-private", name));
    if (!places_.insert(current().place_of(inside)).second) fail(say("teacher.file-twice", name));
    return inside;
  }

  void give(const std::string& value) {
    current().given = tasks_listed(value);
    for (const std::string& task : current().given) given_at_.emplace(task, line_);
  }

  std::set<std::string> tasks_listed(const std::string& value) const {
    std::set<std::string> tasks;
    for (const std::string& word : listed_words(in_lower_case(value))) {
      if (word != "all" && course_.task(word) == nullptr && course_.lab(word) == nullptr)
        fail(say("teacher.unknown-part", word));
      for (const Lab& lab : course_.labs)
        for (const Task& task : lab.tasks)
          if (word == "all" || word == lab.id || word == task.id) tasks.insert(task.id);
    }
    return tasks;
  }

  const Course& course_;
  Syllabus syllabus_;
  std::size_t line_ = 0;
  std::size_t first_line_ = 0;                   // of the current assignment
  std::set<std::string> keys_;                   // the keys seen in the current assignment
  std::set<std::string> places_;                 // the handout paths of all files listed so far
  std::map<std::string, std::size_t> given_at_;  // by task, the line where it is listed as `given`
};

}  // namespace

Syllabus read_assignments(const Course& course) { return AssignmentsReader(course).read(); }

}  // namespace grader
