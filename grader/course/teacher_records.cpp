// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/syllabus.hpp>
#include <grader/course/teacher_records.hpp>
#include <grader/course/text.hpp>

#include <cstdlib>

namespace grader {
namespace {

constexpr const char* old_records_folder = ".grader";

// The grader's end-to-end tests make handouts of the clone that they run in (original_course.hpp).
// That must leave no teacher/ in a maintainer's working tree.
bool is_clone_under_test(const std::filesystem::path& root) {
  const char* const named = std::getenv("PATINA_ORIGINAL");
  std::error_code absent;
  return named != nullptr && std::filesystem::equivalent(root, named, absent);
}

}  // namespace

std::set<std::string> recorded_lines(const std::filesystem::path& root, const std::string& name) {
  std::set<std::string> lines;
  for (const char* folder : {old_records_folder, teacher_folder}) {
    if (!std::filesystem::is_regular_file(root / folder / name)) continue;
    for (const std::string& line : lines_of(read_text(root / folder / name)))
      lines.insert(line.substr(0, line.find('\r')));
  }
  lines.erase("");
  return lines;
}

void record_lines(const std::filesystem::path& root, const std::string& name,
                  const std::set<std::string>& lines) {
  const std::filesystem::path old = root / old_records_folder / name;
  if (is_clone_under_test(root) || (lines.empty() && !std::filesystem::exists(old))) return;
  std::set<std::string> all = recorded_lines(root, name);
  all.insert(lines.begin(), lines.end());
  std::string text;
  for (const std::string& line : all) text += line + "\n";
  write_synced(root / teacher_folder / name, text);
  std::filesystem::remove(old);
}

void move_old_records(const std::filesystem::path& root) {
  for (const char* name : {given_code_record, withheld_hints_record}) record_lines(root, name, {});
}

bool has_teachers_settings(const std::filesystem::path& root) {
  if (!std::filesystem::is_directory(root / teacher_folder)) return false;
  for (const auto& entry : std::filesystem::directory_iterator(root / teacher_folder)) {
    const std::string name = entry.path().filename();
    if (name != given_code_record && name != withheld_hints_record &&
        name != withheld_answers_record)
      return true;
  }
  return false;
}

}  // namespace grader
