// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/class_data.hpp>
#include <grader/engine/submission/archive.hpp>
#include <grader/engine/submission/file_name.hpp>
#include <grader/engine/submission/source_text.hpp>

namespace grader {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t examined_bytes_max = 1000;  // of a name, or of the start of a table

bool is_in_folder_of_course(const std::string& path) {
  static const Pattern folder(
      R"(^(labs/[^/]+/(src|tests|include|given|server|apps|bench|aliases|adapters))"
      R"(|solutions|grader|docs/(book|decisions))/)");
  return folder.occurs_in(path);
}

bool is_named_by_platform(const std::string& path) {
  static const Pattern name(R"(_\d{3,}_(\d{3,}_|(link|text)\.html)|_assignsubmission_)"
                            R"(|_\d{4}(-\d\d){5})");
  return name.occurs_in(path);
}

bool is_named_after_class(const std::string& path) {
  static const Pattern word(R"((^|[^a-z])(roster|gradebook|grades|submissions|students|handed.in))"
                            R"(([^a-z]|$)|名单|成绩)");
  return word.occurs_in(in_lower_case(path));
}

bool is_spreadsheet(const FileName& name) {
  return has(" csv tsv xls xlsx xlsm ods numbers ", " " + name.ending + " ");
}

// Rosters come in every language, so a table counts as personal unless it is recognisably about
// something else, such as a schedule.
bool is_impersonal_table(const std::string& bytes) {
  static const Pattern subject(
      R"(^"?(week|date|day|lecture|topic|task|lab|assignment|paper|key)\b)");
  static const Pattern person(R"(name|student|learner|user|login|mail|grade|score|\bid\b|@)");
  const std::string start = in_lower_case(as_source(bytes.substr(0, examined_bytes_max)));
  return subject.occurs_in(start) && !person.occurs_in(start);
}

// Decides by the file names in the zip's central directory (PKWARE's APPNOTE, section 4.3.12).
bool is_impersonal_zip(const std::string& bytes) {
  constexpr std::size_t length_at = 28;
  constexpr std::size_t name_at = 46;
  constexpr std::string_view mark = "PK\1\2";
  for (std::size_t at = bytes.find(mark); at != std::string::npos; at = bytes.find(mark, at + 1)) {
    if (at + name_at > bytes.size() || bytes[at + length_at + 1] != 0) return false;
    const std::string inside =
        bytes.substr(at + name_at, static_cast<unsigned char>(bytes[at + length_at]));
    const FileName name(inside);
    if (name.is_cxx() || name.ending == "txt" || is_spreadsheet(name) || is_archive_name(inside) ||
        is_named_by_platform(inside) || is_named_after_class(inside))
      return false;
  }
  return has(bytes, mark);
}

bool is_file_of_class(const fs::path& root, const std::string& path) {
  const FileName name(path);
  if (is_named_by_platform(path)) return true;
  const bool is_in_course = is_in_folder_of_course(path);
  if (!is_in_course && is_named_after_class(path)) return true;
  if (is_spreadsheet(name)) return !is_impersonal_table(read_text(root / path));
  if (is_archive_name(path))
    return name.ending != "zip" || !is_impersonal_zip(read_text(root / path));
  if (is_in_course) return false;
  const std::string text = read_text(root / path);
  if (name.ending.empty() && text.starts_with("PK\3\4")) return !is_impersonal_zip(text);
  const std::string head = in_lower_case(as_source(text.substr(0, examined_bytes_max)));
  const bool is_our_page = name.ending == "html" && has(head, " of the class</title>");
  return is_our_page || head.starts_with("report for ") || has(head, "sis user id") ||
         has(head, "last modified (grade)");
}

// Is this a version of a task's file outside the course's folders, such as a student's submission?
bool is_stray_work(const fs::path& root, const std::string& path,
                   const std::set<std::string>& task_files) {
  const FileName name(path);
  if (!name.may_be_cxx() || is_in_folder_of_course(path)) return false;
  return task_files.contains(name.whole) ||
         (name.is_cxx() && has(read_text(root / path), "\nnamespace patina"));
}

}  // namespace

std::set<std::string> class_data_among(const fs::path& root, const std::set<std::string>& paths) {
  static const Pattern own_folder(R"(^(docs/|labs/\d[^/]*/|(?!docs/|labs/|teacher/))[^/]+/)");
  constexpr std::string_view ledger = "records/published.json";
  std::set<std::string> task_files;
  for (const fs::path& file : files_under(root / "solutions"))
    if (has(file.lexically_relative(root).string(), "/src/")) task_files.insert(file.filename());
  std::set<std::string> found;
  std::set<std::string> folders;  // folders whose whole contents are class data
  for (const std::string& path : paths) {
    if (path.starts_with("grader/tests/")) continue;  // test fixtures, not real learners
    if (path == ledger) {
      folders.insert({"records/", "reports/", "private/", "edited/"});
    } else if (path.ends_with(ledger)) {
      folders.insert(path.substr(0, path.size() - ledger.size()));
    } else if (is_stray_work(root, path, task_files)) {
      found.insert(path);
      if (const auto folder = own_folder.find(path)) folders.insert((*folder)[0]);
    } else if (is_file_of_class(root, path)) {
      found.insert(path);
    }
  }
  for (const std::string& folder : folders)
    for (const std::string& path : paths)
      if (path.starts_with(folder)) found.insert(path);
  return found;
}

}  // namespace grader
