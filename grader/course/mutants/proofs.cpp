// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/mutants/mutant_file.hpp>
#include <grader/course/mutants/proofs.hpp>
#include <grader/course/text.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdint>
#include <set>

namespace grader {
namespace fs = std::filesystem;
using Json = nlohmann::json;
namespace {

Alternate read_alternate(const Course& course, const fs::path& folder) {
  const Json note = Json::parse(read_text(folder / "note.json"), nullptr, false);
  if (!note.is_object() || note.value("id", "") != folder.filename().string())
    throw CourseError(say("proofs.bad-note", (folder / "note.json").string()));
  if (course.task(note.value("task", "")) == nullptr)
    throw CourseError(say("proofs.unknown-task", note.value("id", ""), note.value("task", "")));
  return {note.value("id", ""), note.value("task", ""), note.value("what", ""), folder};
}

// Our ids begin with their task, as in "1a-assign-leaks". Any other file has to be read.
bool is_of_other_task(const Course& course, const fs::path& file, const Task* task) {
  if (task == nullptr) return false;
  const std::string name = file.filename();
  const Task* const named = course.task(name.substr(0, name.find('-')));
  return named != nullptr && named != task;
}

// FNV-1a: the same choice on every machine, unlike std::hash. Its last letters hardly reach the
// high digits, by which is sorted; MurmurHash3's last step spreads them.
std::uint64_t hash(const std::string& text) {
  std::uint64_t value = 0xcbf29ce484222325U;
  for (const char c : text) value = (value ^ static_cast<unsigned char>(c)) * 0x100000001b3U;
  value = (value ^ (value >> 33)) * 0xff51afd7ed558ccdU;
  value = (value ^ (value >> 33)) * 0xc4ceb9fe1a85ec53U;
  return value ^ (value >> 33);
}

}  // namespace

std::vector<Mutant> load_mutants(const Course& course, const Task* task) {
  std::vector<Mutant> mutants;
  for (const Lab& lab : course.labs) {
    if (task != nullptr && &lab != &course.lab_of(*task)) continue;
    for (const fs::path& file : mutant_files(course.root / "grader/mutants" / lab.folder)) {
      if (is_of_other_task(course, file, task)) continue;
      MutantFile read = read_mutant_file(file);
      if (!read.problem.empty()) throw CourseError(file.string() + ": " + read.problem);
      mutants.push_back(std::move(read.mutant));
    }
  }
  if (task != nullptr)
    std::erase_if(mutants, [&](const Mutant& mutant) { return mutant.task != task->id; });
  std::sort(mutants.begin(), mutants.end(),
            [](const Mutant& a, const Mutant& b) { return a.id < b.id; });
  for (const Mutant& mutant : mutants) {
    if (course.task(mutant.task) == nullptr)
      throw CourseError(say("proofs.unknown-task", mutant.id, mutant.task));
    for (const std::string& test : mutant.killed_by)
      if (course.test(test) == nullptr)
        throw CourseError(say("proofs.unknown-test", mutant.id, test));
    if (mutant.killed_by.empty()) throw CourseError(say("proofs.no-killer", mutant.id));
  }
  return mutants;
}

std::vector<Alternate> load_alternates(const Course& course) {
  std::set<fs::path> folders;
  for (const Lab& lab : course.labs) {
    std::error_code ignored;
    for (const auto& entry :
         fs::directory_iterator(course.root / "grader/alternates" / lab.folder, ignored))
      if (fs::exists(entry.path() / "note.json")) folders.insert(entry.path());
  }
  std::vector<Alternate> alternates;
  for (const fs::path& folder : folders) alternates.push_back(read_alternate(course, folder));
  return alternates;
}

std::vector<std::string> sample(std::vector<std::string> ids, const std::string& text,
                                std::size_t count) {
  if (ids.size() > count) {
    std::sort(ids.begin(), ids.end(), [&](const std::string& a, const std::string& b) {
      return hash(a + text) < hash(b + text);
    });
    ids.resize(count);
  }
  std::sort(ids.begin(), ids.end());
  return ids;
}

}  // namespace grader
