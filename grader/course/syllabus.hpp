// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A teacher's changes to the course: assignments, their points, and private tests
// (docs/decisions/0077). The syllabus is empty in the course as it is shipped.
//
// Interface:
//   read_syllabus(course)                reads the generated syllabus of a handout or a package;
//                                        empty if there is none
//   apply_syllabus(course, syllabus)     sets the tasks' points from the assignments, and adds the
//                                        private tests
//   add_private_tests(course, syllabus)  adds the private tests, but leaves the points unchanged
//   use_lab_points(course, words)        if the command-line arguments `words` name a whole lab,
//                                        such as "03", restores that lab's original points
//   count_named_tasks(course, words)     makes each task that the arguments name count towards the
//                                        score, even an optional task
//   checksum_of_questions(text)          the checksum of a file with written questions. It ignores
//                                        whitespace and a byte order mark, so that just saving the
//                                        file again does not change the checksum
//
// Invariant: a task belongs to at most one assignment. If there are assignments, a task that
// belongs to none has no points.
// Thread rule: the functions that take a non-const Course modify it, so no other thread may use
// that Course during the call. At all other times the syllabus is read-only.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

namespace grader {

struct Course;

inline constexpr const char* teacher_folder = "teacher/";
inline constexpr const char* assignments_folder = "assignments/";  // exists in a handout
inline constexpr const char* syllabus_file = "grader/assignments.txt";

struct AssignedTask {
  std::string id;
  int points = 0;
  bool is_all_or_nothing = false;
};

struct WrittenPart {
  std::string file;  // the file with the questions, relative to the teacher's folder
  int points = 0;
  std::string checksum;  // of the file before the learner has written in it
};

struct Assignment {
  std::string name;
  std::string title;
  std::string due;
  std::string reading;
  std::vector<AssignedTask> tasks;
  std::vector<WrittenPart> written;
  std::vector<std::string> files;  // more files for learners, relative to the teacher's folder
  std::set<std::string> given;     // tasks that this assignment hands out already solved

  int written_points() const;
  int points() const;                                   // of tasks and written parts
  std::string place_of(const std::string& file) const;  // the file's path in a handout
};

struct PrivateTest {
  std::string id;
  std::string like;  // the public test from which this test takes its rule, flavour and limits
  int weight = 1;
  std::string place;  // the path of the test's source when it is judged, under grader/hidden
  std::string file;   // the path of the source in the teacher's clone; empty in other copies
};

struct Syllabus {
  std::vector<Assignment> assignments;
  std::vector<PrivateTest> tests;
  std::set<std::string> without_hints;  // the ids of the tasks whose hints are withheld
  // The next two fields are filled only in the teacher's clone.
  std::map<std::string, std::string> hidden_files;  // private tests and their helpers, by path
  std::set<std::string> without_answers;

  // Each of these returns null if there is no match.
  const Assignment* named(std::string name) const;
  const Assignment* of_task(const std::string& id) const;
  const PrivateTest* private_test(const std::string& id) const;
};

std::string checksum_of_questions(std::string text);
Syllabus read_syllabus(const Course& course);
void apply_syllabus(Course& course, const Syllabus& syllabus);
void add_private_tests(Course& course, const Syllabus& syllabus);

// Returns true iff a lab's original points have replaced the points from the assignments.
bool use_lab_points(Course& course, const std::vector<std::string>& words);
void count_named_tasks(Course& course, const std::vector<std::string>& words);

}  // namespace grader
