// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/encoding.hpp>
#include <grader/course/selection.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/syllabus.hpp>
#include <grader/course/text.hpp>

#include <algorithm>
#include <sstream>

namespace grader {

namespace {

// Returns false if the line is malformed, which means that ./grade handout did not write it.
bool read_syllabus_line(const Course& course, const std::string& line, Syllabus& syllabus) {
  std::istringstream words(line);
  std::string kind;
  words >> kind >> std::ws;
  if (kind == "test") {
    PrivateTest& test = syllabus.tests.emplace_back();
    words >> test.id >> test.like >> test.weight >> test.place;
    return words && test.weight > 0 && course.test(test.like) != nullptr;
  }
  if (std::string task; kind == "without-hints" && words >> task) {
    syllabus.without_hints.insert(task);
    return true;
  }
  if (kind == "assignment") words >> syllabus.assignments.emplace_back().name;
  if (syllabus.assignments.empty()) return kind.empty();
  Assignment& assignment = syllabus.assignments.back();
  if (kind == "title") std::getline(words, assignment.title);
  if (kind == "due") std::getline(words, assignment.due);
  if (kind == "file") std::getline(words, assignment.files.emplace_back());
  if (kind == "written") {
    WrittenPart& part = assignment.written.emplace_back();
    std::getline(words >> part.points >> std::ws, part.file);
  }
  if (kind == "questions" && !assignment.written.empty())
    words >> assignment.written.back().checksum;
  if (std::string task; kind == "given" && words >> task) assignment.given.insert(task);
  if (kind != "task") return true;
  AssignedTask& task = assignment.tasks.emplace_back();
  words >> task.id >> task.points >> task.is_all_or_nothing;
  return words && task.points > 0 && course.task(task.id) != nullptr;
}

void assign_points(Task& task, const Assignment* assignment) {
  task.points = 0;
  if (assignment == nullptr) return;
  const AssignedTask& assigned = *std::ranges::find(assignment->tasks, task.id, &AssignedTask::id);
  task.is_core = true;
  task.points = assigned.points;
  task.is_all_or_nothing = assigned.is_all_or_nothing;
  if (task.is_all_or_nothing) task.title = say("syllabus.all-or-nothing", task.title);
}

// Returns the ids of the labs and tasks that the arguments name. A test's id counts as its task's.
std::set<std::string> parts_named(const Course& course, const std::vector<std::string>& words) {
  std::set<std::string> ids;
  for (const std::string& word : words)
    for (const std::string& id : ids_meant(course, word)) ids.insert(id.substr(0, id.find('.')));
  return ids;
}

}  // namespace

int Assignment::written_points() const {
  int sum = 0;
  for (const WrittenPart& part : written) sum += part.points;
  return sum;
}

int Assignment::points() const {
  int sum = written_points();
  for (const AssignedTask& task : tasks) sum += task.points;
  return sum;
}

std::string Assignment::place_of(const std::string& file) const {
  return assignments_folder + name + "/" + file.substr(file.rfind('/') + 1);
}

const Assignment* Syllabus::named(std::string name) const {
  name = in_lower_case(std::move(name));
  for (const Assignment& assignment : assignments)
    if (assignment.name == name) return &assignment;
  return nullptr;
}

const Assignment* Syllabus::of_task(const std::string& id) const {
  for (const Assignment& assignment : assignments)
    for (const AssignedTask& task : assignment.tasks)
      if (task.id == id) return &assignment;
  return nullptr;
}

const PrivateTest* Syllabus::private_test(const std::string& id) const {
  for (const PrivateTest& test : tests)
    if (test.id == id) return &test;
  return nullptr;
}

std::string checksum_of_questions(std::string text) {
  text = std::string(without_utf8_mark(text));
  std::erase_if(text, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
  Sha256 hash;
  hash.add(text);
  return hash.hex();
}

Syllabus read_syllabus(const Course& course) {
  Syllabus syllabus;
  if (!std::filesystem::exists(course.root / syllabus_file)) return syllabus;
  for (const std::string& line : lines_of(read_text(course.root / syllabus_file)))
    if (!read_syllabus_line(course, line.substr(0, line.find('\r')), syllabus))
      throw UsageError(say("handout.bad-record", syllabus_file));
  return syllabus;
}

void add_private_tests(Course& course, const Syllabus& syllabus) {
  for (const PrivateTest& added : syllabus.tests) {
    Test test = *course.test(added.like);
    test.id = added.id;
    test.is_hidden = true;
    test.sibling = added.like;
    test.weight = added.weight;
    for (Lab& lab : course.labs) {
      const auto last =
          std::ranges::find(lab.tests.rbegin(), lab.tests.rend(), test.task, &Test::task);
      if (last != lab.tests.rend()) lab.tests.insert(last.base(), test);
    }
  }
}

void apply_syllabus(Course& course, const Syllabus& syllabus) {
  course.syllabus = syllabus;
  add_private_tests(course, syllabus);
  if (syllabus.assignments.empty()) return;
  for (Lab& lab : course.labs)
    for (Task& task : lab.tasks) assign_points(task, syllabus.of_task(task.id));
}

bool use_lab_points(Course& course, const std::vector<std::string>& words) {
  if (course.syllabus.assignments.empty()) return false;
  const std::set<std::string> named = parts_named(course, words);
  bool has_changed = false;
  for (Lab& lab : course.labs) {
    if (!named.contains(lab.id)) continue;
    const Course shipped = load_course(course.root);
    for (Task& task : lab.tasks) task = *shipped.task(task.id);
    has_changed = true;
  }
  return has_changed;
}

void count_named_tasks(Course& course, const std::vector<std::string>& words) {
  const std::set<std::string> named = parts_named(course, words);
  for (Lab& lab : course.labs) {
    for (Task& task : lab.tasks) {
      if (!named.contains(task.id)) continue;
      task.is_core = true;
      if (task.points == 0) task.points = load_course(course.root).task(task.id)->points;
    }
  }
}

}  // namespace grader
