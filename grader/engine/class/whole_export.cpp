// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/encoding.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/engine/class/class_settings.hpp>
#include <grader/engine/class/whole_export.hpp>
#include <grader/engine/submission/file_name.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
namespace {

bool is_named_as_in_lab(const Lab& lab, const FileName& name) {
  for (const Task& task : lab.tasks)
    for (const std::string& file : task.files)
      if (name.is_renamed(FileName(file))) return true;
  return false;
}

// Does this submission look like the files of several learners? One learner seldom uploads two
// files of the same name, or several files of one type of which none is named like a file of the
// lab.
bool looks_like_several(const Lab& lab, const HandedIn& one) {
  std::set<std::string> endings;
  bool has_ending_twice = false;
  bool has_file_of_lab = false;
  for (const Upload& upload : one.uploads) {
    for (const std::string& older : one.superseded)
      if (!one.is_late && older.ends_with("_" + upload.name)) return true;
    const FileName name(upload.name);
    has_ending_twice = !endings.insert(name.ending).second || has_ending_twice;
    has_file_of_lab = has_file_of_lab || is_named_as_in_lab(lab, name);
  }
  return has_ending_twice && !has_file_of_lab;
}

// Browsers call a second download "submissions (1)", "submissions(1)" or "submissions-2".
std::string without_copy_number(const fs::path& results, const std::string& what) {
  static const Pattern copy(R"((.+?)(?: ?\(\d+\)|[ -]\d))");
  std::string name = results.filename().string();
  name.resize(name.size() - what.size() - 1);
  const auto found = copy.match(name);
  return found ? (*found)[1] : name;
}

// Are the stored `names` and the new `submissions` from the same class? They are if more than half
// of the smaller group is also in the other group. A learner without an id is matched by name, but
// only if `is_copy`: the two folders' names differ just by a download's number, such as " (1)".
bool has_same_learners(const std::map<std::string, std::string>& names,
                       const std::vector<HandedIn>& submissions, bool is_copy) {
  std::size_t shared = 0;
  for (const HandedIn& one : submissions) {
    const auto name = names.find(one.key());
    if (name != names.end() && name->second == one_line(one.name) && (is_copy || !one.id.empty()))
      ++shared;
  }
  return 2 * shared > std::min(names.size(), submissions.size());
}

// An export that is not all UTF-8 may still have names in UTF-8, which stay. But a pair of bytes in
// an encoding such as GBK can be a character of UTF-8 too. So if `encoding` reads a name as no more
// characters than UTF-8 does, the encoding that the teacher has named applies.
std::optional<std::string> decoded_name(const std::string& name, const std::string& encoding) {
  std::optional<std::string> text = to_utf8(name, encoding);
  if (is_valid_utf8(name) && (!text || character_count(*text) > character_count(name))) return name;
  return text;
}

}  // namespace

void decode_names(std::vector<HandedIn>& submissions, const std::string& encoding,
                  const std::string& source) {
  if (std::ranges::all_of(submissions, is_valid_utf8, &HandedIn::name)) return;
  std::set<std::string> keys;
  for (HandedIn& one : submissions) {
    const std::optional<std::string> name = decoded_name(one.name, encoding);
    if (!name) {
      const std::string place = say("class.encoding-name", one_line(one.name), source);
      throw UsageError(encoding.empty() ? say("class.encoding-unknown", place)
                                        : say("class.encoding-wrong", place, encoding));
    }
    one.name = *name;
    for (std::string& older : one.superseded) older = decoded_name(older, encoding).value_or(older);
    if (!keys.insert(one.key()).second)
      throw UsageError(say("class.encoding-twice", source, one_line(one.name)));
  }
}

void require_separate_learners(const Lab& lab, const std::vector<HandedIn>& submissions) {
  std::size_t users = 0;
  std::vector<const HandedIn*> doubted;
  for (const HandedIn& one : submissions) {
    if (one.platform != "canvas") continue;
    ++users;
    if (looks_like_several(lab, one)) doubted.push_back(&one);
  }
  if (doubted.empty() || 2 * doubted.size() < users) return;
  const HandedIn& first = *doubted.front();
  throw UsageError(say("class.canvas-or-plain", first.uploads.size() + first.superseded.size(),
                       one_line(first.uploads.front().path.filename().string())));
}

fs::path results_beside(fs::path source, const std::string& what) {
  if (fs::is_regular_file(source)) {
    source.replace_extension();
    if (source.extension() == ".tar") source.replace_extension();
  }
  return source.string() + "-" + what;
}

fs::path results_of_assignment(const fs::path& source, const std::string& what, const Lab& lab,
                               const std::vector<HandedIn>& submissions) {
  fs::path own = results_beside(source, what);
  if (has_settings(own)) return own;
  std::set<fs::path> earlier;
  std::error_code unreadable;
  for (const auto& entry : fs::directory_iterator(own.parent_path(), unreadable)) {
    const fs::path& folder = entry.path();
    if (!folder.string().ends_with("-" + what) || !has_settings(folder)) continue;
    if (is_folder_of_other(folder, lab)) continue;  // "break-raft" also ends in "-raft"
    const bool is_copy = without_copy_number(folder, what) == without_copy_number(own, what);
    if (has_same_learners(read_settings(folder, lab).names, submissions, is_copy))
      earlier.insert(folder);
  }
  if (earlier.size() > 1)
    throw UsageError(
        say("class.which-results", earlier.begin()->string(), earlier.rbegin()->string()));
  return earlier.empty() ? own : *earlier.begin();
}

}  // namespace grader
