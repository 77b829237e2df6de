// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a teacher has made of the course: assignments, their points, and private tests
// (docs/decisions/0077). It is empty in the course as it is shipped.
//
// Interface:
//   read_syllabus(course)          the derived list that a handout or a package has, if any
//   apply_syllabus(course, it)     the course with these points and tests
//   add_private_tests(course, it)  only the tests
//   use_lab_points(course, words)  a lab that is named as a whole has its own points
//   count_named_tasks(course, words)   a task that is named counts, whatever its kind
//   checksum_of_questions(text)    the same for a file that an editor has only saved again
//
// Invariant: a task is in one assignment at most. If there are any, other tasks have no points.
// Thread rule: read only after it is applied.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

namespace grader {

struct Course;

inline constexpr const char* teacher_folder = "teacher/";
inline constexpr const char* assignments_folder = "assignments/";  // of a handout
inline constexpr const char* syllabus_file = "grader/assignments.txt";

struct AssignedTask {
  std::string id;
  int points = 0;
  bool is_all_or_nothing = false;
};

struct WrittenPart {
  std::string file;  // with the questions, relative to the teacher's folder
  int points = 0;
  std::string checksum;  // of the questions alone
};

struct Assignment {
  std::string name;
  std::string title;
  std::string due;
  std::string reading;
  std::vector<AssignedTask> tasks;
  std::vector<WrittenPart> written;
  std::vector<std::string> files;  // further files for learners, likewise
  std::set<std::string> given;     // tasks that are handed out complete with it

  int written_points() const;
  int points() const;                                   // in all
  std::string place_of(const std::string& file) const;  // in a handout
};

struct PrivateTest {
  std::string id;
  std::string like;  // the public test whose rule, flavour and limits it has
  int weight = 1;
  std::string place;  // of its source where it is judged: under grader/hidden
  std::string file;   // of its source in the teacher's clone; empty elsewhere
};

struct Syllabus {
  std::vector<Assignment> assignments;
  std::vector<PrivateTest> tests;
  std::set<std::string> without_hints;  // tasks
  // Only the teacher's clone knows the rest.
  std::map<std::string, std::string> hidden_files;  // the texts that private tests need, by place
  std::set<std::string> without_answers;

  // Null if there is none.
  const Assignment* named(std::string name) const;
  const Assignment* of_task(const std::string& id) const;
  const PrivateTest* private_test(const std::string& id) const;
};

std::string checksum_of_questions(std::string text);
Syllabus read_syllabus(const Course& course);
void apply_syllabus(Course& course, const Syllabus& syllabus);
void add_private_tests(Course& course, const Syllabus& syllabus);

// Returns true iff this sets the points of assignments aside.
bool use_lab_points(Course& course, const std::vector<std::string>& words);
void count_named_tasks(Course& course, const std::vector<std::string>& words);

}  // namespace grader
