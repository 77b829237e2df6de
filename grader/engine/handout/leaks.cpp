// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/git.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/assignment_files.hpp>
#include <grader/engine/handout/course_files.hpp>
#include <grader/engine/handout/leaks.hpp>
#include <grader/engine/os/laptop.hpp>

#include <algorithm>
#include <cctype>

namespace grader {
namespace {

constexpr std::size_t lines_in_a_row = 5;
constexpr std::size_t lines_of_a_short_region_min = 3;
constexpr std::size_t prose_lines = 3;  // in a row, of a teacher's file
constexpr std::size_t letters_min = 6;
constexpr std::size_t tag_max = 10;  // a test's id is shorter
constexpr std::string_view folders_of_images[] = {"/autograder/source/", "/home/learner/",
                                                  "/opt/patina/", "/opt/test-runner/"};

// Without blanks at its ends and doubled ones; empty if it says too little to count.
std::string essence(const std::string& line) {
  std::string result;
  std::size_t letters = 0;
  for (const char c : line) {
    const bool is_blank = c == ' ' || c == '\t' || c == '\r';
    if (is_blank && (result.empty() || result.back() == ' ')) continue;
    result += is_blank ? ' ' : c;
    letters += std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' ? 1U : 0U;
  }
  while (!result.empty() && result.back() == ' ') result.pop_back();
  return letters < letters_min || result.starts_with("//") ? "" : result;
}

struct EssentialLine {
  std::string text;
  int number = 0;
};

std::vector<EssentialLine> essential(const std::vector<std::string>& lines) {
  std::vector<EssentialLine> result;
  int number = 0;
  for (const std::string& line : lines) {
    ++number;
    const std::string text = essence(line);
    if (!text.empty()) result.push_back({text, number});
  }
  return result;
}

std::string joined(const std::vector<EssentialLine>& lines, std::size_t from, std::size_t count) {
  std::string text;
  for (std::size_t i = from; i < from + count; ++i) text += lines[i].text + "\n";
  return text;
}

// The guide and a message show how to write a private test, and a teacher's may have that tag.
bool is_example(const std::string& path, std::string_view tag) {
  return tag == "1a.h50" && (path == "docs/courses.md" || has(path, "/messages/"));
}

std::vector<std::string> passages_of(const std::vector<EssentialLine>& lines, std::size_t count) {
  std::vector<std::string> passages;
  for (std::size_t at = 0; count > 0 && at + count <= lines.size(); ++at)
    passages.push_back(joined(lines, at, count));
  return passages;
}

// How a teacher's file may spell the path of the course's folder. A path that the course's own
// files use, such as /course, reveals nothing about the teacher, so it is no secret.
std::vector<std::string> spellings_of_root(const Course& course) {
  std::string folder = (os::laptop_root().empty() ? course.root.string() : os::laptop_root()) + "/";
  const bool has_drive = folder.find(':') == 1;  // C:/Users, which Git Bash calls /c/Users
  if (has_drive) folder.erase(0, 2);
  const bool is_top_level = std::ranges::count(folder, '/') <= 2;
  if (is_top_level || std::ranges::count(folders_of_images, folder) > 0) return {};
  std::vector<std::string> spellings = {folder};
  std::ranges::replace(folder, '/', '\\');
  if (has_drive) spellings.push_back(folder);
  return spellings;
}

}  // namespace

Secrets::Secrets(const Course& course, const HandoutPlan& plan)
    : folders_(spellings_of_root(course)) {
  for (const Region& region : blank_regions(course, plan)) add_code(region.body, region.task);
  for (const std::string& id : plan.given_tasks) allow_code_of(course, *course.task(id));
  for (const Lab& lab : course.labs)
    for (const Test& test : lab.tests)
      if (test.is_hidden) hidden_.insert(test.id);
  if (std::filesystem::exists(course.root / teacher_folder)) add_teachers_files(course, plan);
}

// A later task may repeat some lines of one that is given.
void Secrets::allow_code_of(const Course& course, const Task& task) {
  for (const std::string& file : task.files) {
    const auto lines = essential(
        lines_of(read_text(course.root / "solutions" / course.lab_of(task).folder / file)));
    for (std::size_t count = lines_of_a_short_region_min; count <= lines_in_a_row; ++count)
      for (const std::string& passage : passages_of(lines, count)) code_.erase(passage);
  }
}

void Secrets::add_teachers_files(const Course& course, const HandoutPlan& plan) {
  const CourseFiles files = course_files(course);
  for (const auto& paths : {changed_by_teacher(course.root, "AM"), files.needed})
    edited_.insert(paths.begin(), paths.end());
  for (const std::filesystem::path& path : files_under(course.root / teacher_folder)) {
    const std::string file = path.lexically_relative(course.root).generic_string();
    const std::string text = read_text(path);
    if (text.empty() || has(file, "/.")) continue;
    teachers_texts_.emplace(text, file);
    if (file.ends_with(".cpp")) continue;  // tests share their lines; their tags tell them
    const auto lines = essential(lines_of(text));
    for (const std::string& passage : passages_of(lines, std::min(lines.size(), prose_lines)))
      teachers_passages_.emplace(passage, file);
  }
  for (const auto& [place, file] : files_for_learners(plan.syllabus)) {  // a key may repeat these
    const std::string text = read_text(course.root / file);
    teachers_texts_.erase(text);
    for (std::size_t count = 1; count <= prose_lines; ++count)
      for (const std::string& passage : passages_of(essential(lines_of(text)), count))
        teachers_passages_.erase(passage);
  }
}

// Empty if the text shows none.
std::string Secrets::teachers_file_in(const std::string& path, std::string_view text) const {
  if (!edited_.contains(path)) return "";
  if (const auto same = teachers_texts_.find(std::string(text)); same != teachers_texts_.end())
    return same->second;
  for (std::size_t count = 1; count <= prose_lines; ++count)
    for (const std::string& passage : passages_of(essential(lines_of(text)), count))
      if (teachers_passages_.contains(passage)) return teachers_passages_.at(passage);
  return "";
}

void Secrets::add_code(const std::vector<std::string>& lines, const std::string& origin) {
  const auto code = essential(lines);
  if (code.size() < lines_of_a_short_region_min) return;
  const std::size_t count = std::min(lines_in_a_row, code.size());
  for (std::size_t at = 0; at + count <= code.size(); ++at)
    code_.emplace(joined(code, at, count), origin);
}

std::vector<std::string> Secrets::leaks_in(const std::string& path, std::string_view text) const {
  std::vector<std::string> leaks;
  if (const std::string file = teachers_file_in(path, text); !file.empty())
    leaks.push_back(say("handout.leak-private", path, file));
  for (const std::string& folder : folders_)
    if (has(text, folder)) leaks.push_back(say("handout.leak-folder", path, folder));
  for (std::size_t at = text.find('['); at != text.npos; at = text.find('[', at + 1)) {
    const std::string_view tag = text.substr(at + 1, text.substr(at + 1, tag_max).find(']'));
    if (tag.size() < tag_max && hidden_.contains(std::string(tag)) && !is_example(path, tag))
      leaks.push_back(say("handout.leak-test", path, tag));
  }
  const auto code = essential(lines_of(text));
  for (std::size_t at = 0; at < code.size(); ++at) {
    for (std::size_t count = lines_of_a_short_region_min; count <= lines_in_a_row; ++count) {
      if (at + count > code.size()) break;
      const auto found = code_.find(joined(code, at, count));
      if (found != code_.end())
        leaks.push_back(say("handout.leak-code", path, code[at].number, found->second));
    }
  }
  return leaks;
}

}  // namespace grader
