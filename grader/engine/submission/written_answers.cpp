// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/file_name.hpp>
#include <grader/engine/submission/location.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/engine/submission/stamp.hpp>
#include <grader/engine/submission/written_answers.hpp>

#include <algorithm>
#include <cassert>
#include <iterator>
#include <tuple>

namespace grader {
namespace {

// Besides one text for each part. Further texts only get a link.
constexpr std::size_t extra_texts_shown_max = 8;
constexpr std::size_t files_listed_max = 200;

// The kinds of submitted files: the answer under its expected name, any other file that may be part
// of the answer, a file that is not part of it (such as C++ code), and a file from the course or a
// tool. answers.html lists the first three kinds in this order. The last kind is only counted.
enum class Authorship { expected, own, beside_the_answer, course_or_tool };

// Classifies the files of a submission, which may be a whole course folder with the course's pages
// and the answers to other assignments. Paths in this class begin with a slash.
class AnswerFinder {
 public:
  AnswerFinder(const Course& course, const std::set<const Assignment*>& assignments,
               const std::vector<Entry>& entries)
      : course_(course), assignments_(assignments) {
    for (const Entry& entry : entries) {
      const std::string path = "/" + locate(course, entry.name).path;
      if (path.ends_with("/grade") || path.ends_with("/lab.json"))
        course_folders_.insert(path.substr(0, path.rfind('/')));
    }
  }

  [[nodiscard]] Authorship authorship_of(const Entry& entry) const {
    const Location location = locate(course_, entry.name);
    const std::string path = "/" + location.path;
    const bool is_readable = is_document(path) || is_picture(path);
    if (!is_readable && (has(path, "/.") || has(path, "/build/")))
      return Authorship::course_or_tool;
    if (const std::string original = original_of(path); !original.empty())
      return location.is_foreign || is_copy_of(original, entry) ? Authorship::course_or_tool
                                                                : Authorship::beside_the_answer;
    if (location.is_foreign || FileName(path).is_cxx() || is_of_other_assignment(path) ||
        is_made_by_tool(path))
      return Authorship::beside_the_answer;
    return has_name_of_answer(path) ? Authorship::expected : Authorship::own;
  }

 private:
  static bool is_made_by_tool(const std::string& path) {
    return path.ends_with('~') || path.ends_with("/Thumbs.db") || path.ends_with("/desktop.ini") ||
           path.ends_with(syllabus_file) || path.ends_with("/grader/handout.json") ||
           path.ends_with("/assignments/README.md");
  }

  static bool is_copy_of(const std::string& original, const Entry& entry) {
    const std::string& bytes = entry.kind == Entry::Kind::large ? entry.large_bytes : entry.text;
    return is_same_code(as_source(read_text(original)), as_source(bytes));
  }

  [[nodiscard]] bool has_name_of_answer(const std::string& path) const {
    for (const Assignment* assignment : assignments_)
      for (const WrittenPart& part : assignment->written)
        if (FileName(path).is_renamed(FileName(part.file))) return true;
    return false;
  }

  [[nodiscard]] bool is_of_other_assignment(const std::string& path) const {
    return std::ranges::any_of(course_.syllabus.assignments, [&](const Assignment& one) {
      if (!assignments_.contains(&one)) return has(path, one.place_of(""));
      return std::ranges::any_of(
          one.files, [&](const std::string& file) { return path.ends_with(one.place_of(file)); });
    });
  }

  // The course's or the teacher's file that was handed out under this name; empty if none was.
  [[nodiscard]] std::string original_of(const std::string& path) const {
    const std::string root = course_.root.string();
    std::vector<std::string> candidates;
    for (const Assignment& one : course_.syllabus.assignments)
      for (const std::string& file : one.files)
        if (path.ends_with(one.place_of(file)))
          candidates.push_back(course_.root / teacher_folder / file);
    const bool is_own_readme =
        path.ends_with("/README.md") && !course_folders_.contains(path.substr(0, path.rfind('/')));
    const bool is_in_assignment = has(path, std::string("/") + assignments_folder);
    for (std::size_t at = 0; at != std::string::npos; at = path.find('/', at + 1)) {
      const bool is_bare_name = at == path.rfind('/');
      if (is_in_assignment || (is_bare_name && (is_own_readme || has_name_of_answer(path)))) break;
      candidates.push_back(root + path.substr(at));
      candidates.push_back(root + "/labs" + path.substr(at));
    }
    std::error_code absent;
    const auto found = std::ranges::find_if(candidates, [&](const std::string& file) {
      return std::filesystem::is_regular_file(file, absent);
    });
    return found == candidates.end() ? "" : *found;
  }

  const Course& course_;
  const std::set<const Assignment*>& assignments_;
  // The submission's folders that hold a whole course or lab.
  std::set<std::string> course_folders_;
};

WrittenFile listed_file(const Course& course, const Entry& entry, Authorship authorship,
                        std::vector<WrittenFile>& embedded) {
  if (authorship != Authorship::beside_the_answer) return written_file(entry, &embedded);
  WrittenFile file = written_file(entry);
  if (locate(course, entry.name).is_foreign) file.copy.clear();  // its bytes were never read
  return {file.name, "unused", "", "", file.copy, file.bytes};
}

// Replaces the files beyond the limit by one entry, whose checksum changes if any of them changes.
void shorten_list(std::vector<WrittenFile>& files) {
  if (files.size() <= files_listed_max) return;
  Sha256 hash;
  for (std::size_t i = files_listed_max; i < files.size(); ++i) hash.add(files[i].checksum);
  const std::string name = say("syllabus.more-files", files.size() - files_listed_max);
  files.resize(files_listed_max);
  files.push_back({name, "unused", hash.hex(), "", "", ""});
}

void note_answers(std::vector<WrittenFile>& files, std::size_t parts, Receipt& receipt) {
  std::size_t texts = 0;
  for (WrittenFile& file : files) {
    if (file.kind == "unused") continue;
    std::erase(receipt.left_out, file.name);
    receipt.notes.push_back(say("syllabus.answer-taken", file.name));
    if (file.text.empty() || ++texts <= parts + extra_texts_shown_max) continue;
    file.kind = "document";
    file.text.clear();
  }
}

// How closely the file is named after the part. A greater value is closer, and all files that are
// not named after it get the least value.
std::tuple<std::size_t, bool, bool> closeness_of_name(const std::string& file,
                                                      const std::string& part) {
  const FileName name(file);
  const FileName original(part);
  if (!name.is_named_after(original)) return {0, false, false};
  return {original.stem().size(), name.ending == original.ending, name.whole == original.whole};
}

}  // namespace

bool is_answer_to(const WrittenFile& file, const std::string& part,
                  const std::vector<std::string>& parts) {
  assert(std::ranges::count(parts, part) > 0);
  if (file.checksum.empty()) return false;
  const auto closeness = closeness_of_name(file.name, part);
  return std::ranges::none_of(parts, [&](const std::string& other) {
    return closeness_of_name(file.name, other) > closeness;
  });
}

bool is_answer_note(const std::string& note) {
  return note.starts_with(say("syllabus.answer-taken", ""));
}

std::set<const Assignment*> with_written_part(const Course& course,
                                              const std::vector<const Test*>& tests) {
  std::set<const Assignment*> found;
  for (const Test* test : tests)
    if (const Assignment* one = course.syllabus.of_task(test->task); one && !one->written.empty())
      found.insert(one);
  return found;
}

void take_answers(const Course& course, const std::set<const Assignment*>& assignments,
                  const std::vector<Entry>& entries, Submission& submission) {
  std::set<std::string> judged;
  for (const auto& [place, name] : submission.receipt.taken) judged.insert(name);
  const AnswerFinder finder(course, assignments, entries);
  std::multimap<std::pair<Authorship, std::string>, const Entry*> sorted;
  for (const Entry& entry : entries)
    if (!judged.contains(entry.name) && !is_stamp(entry.name))
      sorted.emplace(std::pair(finder.authorship_of(entry), entry.name), &entry);
  std::vector<WrittenFile> files;
  std::vector<WrittenFile> embedded;
  std::size_t unlisted = 0;
  for (const auto& [rank, entry] : sorted) {
    if (rank.first == Authorship::course_or_tool)
      ++unlisted;
    else
      files.push_back(listed_file(course, *entry, rank.first, embedded));
  }
  std::ranges::stable_partition(files, [](const auto& file) { return file.kind != "unused"; });
  shorten_list(files);
  std::size_t parts = 0;
  for (const Assignment* assignment : assignments) parts += assignment->written.size();
  note_answers(files, parts, submission.receipt);
  embedded.resize(std::min(embedded.size(), files_listed_max));
  std::ranges::move(embedded, std::back_inserter(files));
  if (unlisted > 0)
    files.push_back({say("syllabus.course-files", unlisted), "unused", "", "", "", ""});
  std::ranges::move(files, std::back_inserter(submission.written));
}

}  // namespace grader
