// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/context.hpp>
#include <grader/cli/terminal.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/starters/own_tests.hpp>
#include <grader/course/teacher_records.hpp>
#include <grader/engine/teacher/teacher.hpp>
#include <grader/report/printable.hpp>

#include <sys/ioctl.h>
#include <unistd.h>

#include <cstdlib>

namespace grader {

const Course& Context::course() {
  if (course_) return *course_;
  Course loaded = load_course(root);
  try {
    move_old_records(root);
  } catch (const std::runtime_error&) {  // in a read-only clone they are read where they are
  }
  const bool is_teachers_clone =
      has_teachers_settings(root) && has_solutions(loaded, loaded.labs.front());
  apply_syllabus(loaded, is_teachers_clone ? read_teacher_folder(loaded) : read_syllabus(loaded));
  course_ = std::make_unique<Course>(std::move(loaded));
  return *course_;
}

void Context::choose_points(const std::vector<std::string>& words, bool is_for_gradebook) {
  course();
  if (use_lab_points(*course_, words)) fmt::print(stderr, "{}\n", say("syllabus.whole-lab"));
  if (is_for_gradebook) count_named_tasks(*course_, words);
}

void Context::admit_own_test(const std::string& word) {
  if (!is_own_id(word) || course().test(word) != nullptr) return;
  const std::vector<OwnTestMistake> mistakes = add_own_tests(*course_);
  if (course_->test(word) != nullptr) return;
  for (const OwnTestMistake& mistake : mistakes)
    if (word.starts_with(mistake.task)) throw UsageError(one_line(mistake.sentence));
  throw UsageError(say("mine.unknown", word));
}

// https://no-color.org: set and not empty means no colour, whatever its value.
bool Context::use_color() const {
  if (color != "auto") return color == "always";
  const char* const no_color = std::getenv("NO_COLOR");
  if (no_color != nullptr && *no_color != '\0') return false;
  return !is_dumb_terminal() && ::isatty(STDOUT_FILENO) != 0;
}

bool Context::is_interactive() const {
  return ::isatty(STDIN_FILENO) != 0 && ::isatty(STDOUT_FILENO) != 0;
}

bool Context::is_terminal() const { return ::isatty(STDOUT_FILENO) != 0; }

int Context::columns() const {
  constexpr int columns_unknown = 100;
  winsize size{};
  if (::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_col == 0) return columns_unknown;
  return size.ws_col;
}

int Context::rows() const {
  constexpr int rows_unknown = 24;
  winsize size{};
  if (::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_row == 0) return rows_unknown;
  return size.ws_row;
}

}  // namespace grader
