// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/gradebook/unanswered.hpp>

#include <algorithm>

namespace grader {
namespace {

bool is_left_by_desktop(const std::string& place) {
  return has(place, "/.") || has(place, "/#") || has(place, "/~") || place.ends_with('~') ||
         place.ends_with(".bak") || place.ends_with("/Thumbs.db") ||
         place.ends_with("/desktop.ini");
}

bool is_named_after(const std::filesystem::path& file, const WrittenPart& part) {
  const std::string stem = in_lower_case(std::filesystem::path(part.file).stem().string());
  const std::string name = in_lower_case(file.filename().string());
  return name.starts_with(stem) && name.find_first_of(".-_ (", stem.size()) == stem.size();
}

bool has_added_answer(const Course& course, const Assignment& assignment, const WrittenPart& to) {
  std::set<std::string> handed;
  for (const WrittenPart& part : assignment.written) handed.insert(assignment.place_of(part.file));
  for (const std::string& file : assignment.files) handed.insert(assignment.place_of(file));
  const auto is_added = [&](const std::filesystem::path& file) {
    const std::string place = file.lexically_relative(course.root).generic_string();
    return !handed.contains(place) && !is_left_by_desktop(place) && has_content(file) &&
           (assignment.written.size() == 1 || is_named_after(file, to));
  };
  return std::ranges::any_of(files_under(course.root / assignment.place_of("")), is_added);
}

}  // namespace

std::vector<WrittenPart> unanswered_parts(const Course& course, const Assignment& assignment) {
  std::vector<WrittenPart> open = assignment.written;
  std::erase_if(open, [&](const WrittenPart& part) {
    if (has_added_answer(course, assignment, part)) return true;
    const std::filesystem::path file = course.root / assignment.place_of(part.file);
    if (!std::filesystem::is_regular_file(file)) return false;
    const std::string checksum = checksum_of_questions(read_text(file));
    return checksum != part.checksum && checksum != checksum_of_questions("");
  });
  return open;
}

}  // namespace grader
