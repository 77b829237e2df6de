// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/assignment_files.hpp>
#include <grader/engine/handout/class_data.hpp>

namespace grader {

namespace {

std::string section_for(const Course& course, const Assignment& assignment) {
  const auto link = [&](const std::string& file) {
    return fmt::format("[{0}](<../{0}>)", assignment.place_of(file));
  };
  std::string text = "\n## " + assignment.name;
  if (!assignment.title.empty()) text += ": " + assignment.title;
  const char* const how = assignment.tasks.empty() ? "handout.essay" : "handout.assignment";
  text += "\n\n" + say(how, assignment.points(), assignment.name) + "\n\n";
  if (!assignment.due.empty()) text += say("handout.assignment-due", assignment.due) + "\n";
  if (!assignment.reading.empty())
    text += say("handout.assignment-read", assignment.reading) + "\n";
  for (const std::string& file : assignment.files)
    text += say("handout.assignment-read", link(file)) + "\n";
  for (const AssignedTask& assigned : assignment.tasks) {
    const Task& task = *course.task(assigned.id);
    text +=
        say("handout.assignment-task", task.id, task.title, task.chapter, assigned.points) + "\n";
  }
  for (const WrittenPart& part : assignment.written)
    text += "- " + say("syllabus.written", link(part.file), part.points) + "\n";
  return text;
}

}  // namespace

HandoutFile derived_syllabus(const Syllabus& syllabus) {
  const auto name_of_file = [](const std::string& file) {
    return file.substr(file.rfind('/') + 1);
  };
  std::string text;
  for (const Assignment& one : syllabus.assignments) {
    text += fmt::format("assignment {}\ntitle {}\ndue {}\n", one.name, one.title, one.due);
    for (const AssignedTask& task : one.tasks)
      text += fmt::format("task {} {} {:d}\n", task.id, task.points, task.is_all_or_nothing);
    for (const std::string& file : one.files) text += "file " + name_of_file(file) + "\n";
    for (const WrittenPart& part : one.written)
      text += fmt::format("written {} {}\nquestions {}\n", part.points, name_of_file(part.file),
                          part.checksum);
    for (const std::string& task : one.given) text += "given " + task + "\n";
  }
  for (const std::string& task : syllabus.without_hints) text += "without-hints " + task + "\n";
  for (const PrivateTest& test : syllabus.tests)
    text += fmt::format("test {} {} {} {}\n", test.id, test.like, test.weight, test.place);
  return {syllabus_file, text};
}

std::map<std::string, std::string> files_for_learners(const Syllabus& syllabus) {
  std::map<std::string, std::string> files;
  for (const Assignment& one : syllabus.assignments) {
    for (const std::string& file : one.files) files[one.place_of(file)] = teacher_folder + file;
    for (const WrittenPart& part : one.written)
      files[one.place_of(part.file)] = teacher_folder + part.file;
  }
  return files;
}

std::vector<HandoutFile> assignment_files(const Course& course, const Syllabus& syllabus) {
  std::vector<HandoutFile> files;
  if (HandoutFile list = derived_syllabus(syllabus); !list.text.empty())
    files.push_back(std::move(list));
  if (syllabus.assignments.empty()) return files;
  std::string page = say("handout.assignments") + "\n";
  for (const Assignment& one : syllabus.assignments) page += section_for(course, one);
  files.push_back({std::string(assignments_folder) + "README.md", page});
  for (const auto& [place, file] : files_for_learners(syllabus)) {
    if (!class_data_among(course.root, {file}).empty())
      throw UsageError(say("handout.listed-class-data", file));
    files.push_back(file_of_course(course.root, file));
    files.back().path = place;
  }
  return files;
}

std::string with_assigned_points(const Course& course, const Syllabus& syllabus,
                                 const std::string& page) {
  static const Pattern row(R"((\| \[(\d[a-z])\b.*?\| )\+?\d+[^|]*(\|.*))");
  std::string text;
  for (std::string line : lines_of(page)) {
    if (const auto found = row.match(line)) {
      const std::string& id = (*found)[2];
      const int points = syllabus.of_task(id) != nullptr ? course.task(id)->points : 0;
      line = fmt::format("{}{} {}", (*found)[1], points, (*found)[3]);
    }
    text += line + "\n";
  }
  return text;
}

}  // namespace grader
