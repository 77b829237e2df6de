// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/machine_trouble.hpp>
#include <grader/engine/handout/assignment_files.hpp>
#include <grader/engine/handout/course_files.hpp>
#include <grader/engine/handout/handout.hpp>
#include <grader/engine/package/pack.hpp>
#include <grader/engine/package/package.hpp>

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <map>
#include <sstream>

namespace grader {
namespace fs = std::filesystem;
namespace {

// The course as its authors have it, with starters in the place of their own edits.
std::vector<HandoutFile> whole_course(const Course& course) {
  std::map<std::string, HandoutFile> files;
  for (const std::string& path : course_files(course).all)
    files.emplace(path, file_of_course(course.root, path));
  for (const Lab& lab : course.labs)
    for (const Starter& starter : derive_starters(course.root, lab))
      files[starter.path] = {starter.path, starter.text};
  for (const auto& [place, text] : course.syllabus.hidden_files) files[place] = {place, text};
  if (const HandoutFile list = derived_syllabus(course.syllabus); !list.text.empty())
    files[list.path] = list;
  std::vector<HandoutFile> result;
  for (auto& [path, file] : files) result.push_back(std::move(file));
  return result;
}

// "- name: 1a" and so on, for Autolab.
std::string problems_of(const PackagePlan& plan) {
  constexpr const char* problem =
      "- name: {}\n  description: \"{}\"\n  max_score: {}.0\n  optional: false\n";
  std::string text;
  for (const Task* task : plan.tasks)
    if (task->is_core) text += fmt::format(problem, task->id, task->title, task->points);
  if (plan.assignment != nullptr && plan.assignment->written_points() > 0)
    text += fmt::format(problem, "written", "Written answer", plan.assignment->written_points());
  return text;
}

// Autolab makes the name of a Ruby module of it.
std::string id_of_package(const PackagePlan& plan) {
  std::string id = plan.assignment != nullptr ? plan.assignment->name : plan.lab->id;
  std::erase_if(id, [](char c) { return c == '-' || c == '_'; });
  return id;
}

class Filler {
 public:
  Filler(const Course& course, const PackagePlan& plan)
      : root_(course.root),
        words_{{"@LAB@", plan.assignment != nullptr ? "." : plan.lab->folder},
               {"@ID@", id_of_package(plan)},
               {"@TITLE@", "Patina " + (plan.assignment != nullptr
                                            ? plan.assignment->name
                                            : plan.lab->id + " " + plan.lab->title)},
               {"@WHAT@", plan.what},
               {"@TIMEOUT@", std::to_string(plan.minutes * 60 - 1)},  // Autolab takes 899 at most
               {"@SECONDS@", std::to_string(plan.minutes * 54)},  // a tenth is left for the report
               {"@PROBLEMS@", problems_of(plan)}} {}

  // A file of grader/engine/package, in another place.
  HandoutFile fill(const std::string& from, const std::string& to, bool is_program = false) const {
    std::string text = read_text(root_ / "grader/engine/package" / from);
    for (const auto& [word, meaning] : words_)
      for (std::size_t at = text.find(word); at != text.npos; at = text.find(word, at))
        text.replace(at, word.size(), meaning);
    return {to, text, is_program};
  }

 private:
  fs::path root_;
  std::map<std::string, std::string> words_;
};

class Packer {
 public:
  Packer(const Course& course, const PackagePlan& plan, fs::path archive)
      : course_(course),
        plan_(plan),
        filler_(course, plan),
        folder_(course.root / "build/package"),
        archive_(std::move(archive)) {
    fs::remove_all(folder_);
  }
  ~Packer() {
    std::error_code ignored;
    fs::remove_all(folder_, ignored);
  }
  Packer(const Packer&) = delete;
  Packer& operator=(const Packer&) = delete;

  void gradescope() const {
    write_files(folder_ / "course", whole_course(course_));
    write_files(folder_, {filler_.fill("gradescope/setup.sh", "setup.sh", true),
                          filler_.fill("gradescope/run_autograder", "run_autograder", true)});
    pack(folder_, {"setup.sh", "run_autograder", "course"}, archive_, Archive::zip);
  }

  // An "assessment" as Autolab exports it: a folder with the files of its own name.
  void autolab() const {
    const std::string name = "patina" + id_of_package(plan_);
    const fs::path lab = folder_ / name;
    write_files(folder_ / "course", whole_course(course_));
    write_files(folder_, {filler_.fill("autolab/autograde.sh", "autograde.sh", true)});
    write_files(lab, {filler_.fill("autolab/lab.yml", name + ".yml"),
                      filler_.fill("autolab/lab.rb", name + ".rb"),
                      filler_.fill("autolab/autograde-Makefile", "autograde-Makefile"),
                      filler_.fill("autolab/Dockerfile", "image/Dockerfile")});
    pack(folder_ / "course", {"."}, lab / "image/course.tar", Archive::tar);
    pack(folder_, {"autograde.sh"}, lab / "autograde.tar", Archive::tar);
    pack(folder_, {name}, archive_, Archive::tar);
  }

  std::vector<std::string> handout(const std::string& name,
                                   const std::vector<HandoutFile>& extras) const {
    HandoutPlan plan = plan_.handout;
    plan.extras = extras;
    fs::create_directories(folder_);
    std::vector<std::string> leaks = make_handout(course_, plan, folder_ / name).leaks;
    if (leaks.empty()) pack(folder_, {name}, archive_, Archive::tar_gz);
    return leaks;
  }

  std::vector<std::string> make() const {
    switch (plan_.platform) {
      case Platform::gradescope:
        gradescope();
        break;
      case Platform::autolab:
        autolab();
        break;
      case Platform::github_classroom:
        return handout("patina", {filler_.fill("github-classroom/classroom.yml",
                                               ".github/workflows/classroom.yml")});
      case Platform::exercism:
        return handout("patina-test-runner", {filler_.fill("exercism/Dockerfile", "Dockerfile"),
                                              filler_.fill("exercism/run.sh", "bin/run.sh", true)});
    }
    return {};
  }

 private:
  const Course& course_;
  const PackagePlan& plan_;
  const Filler filler_;
  const fs::path folder_;
  const fs::path archive_;
};

std::vector<std::string> package_through(const Course& course, const PackagePlan& plan,
                                         const fs::path& file) {
  const fs::path draft = course.root / "build" / fmt::format("package-{}", ::getpid());
  fs::create_directories(draft.parent_path());
  std::vector<std::string> leaks = Packer(course, plan, draft).make();
  if (!leaks.empty()) return leaks;
  const std::string bytes = read_text(draft);
  fs::remove(draft);
  if (!write_through(file, bytes)) throw UsageError(say("deliver.cannot-write", file.string()));
  return {};
}

}  // namespace

PackagePlan plan_package(const Course& course, Platform platform, const std::string& lab,
                         const std::string& tasks) {
  const HandoutPlan handout = plan_handout(course, lab, "");
  PackagePlan plan{platform, handout.through, {}, lab};
  plan.handout = handout;
  if (platform == Platform::autolab) plan.minutes = 15;
  plan.assignment = course.syllabus.named(lab);
  if (plan.assignment != nullptr) {
    if (!tasks.empty()) throw UsageError(say("class.one-assignment", lab));
    if (plan.assignment->tasks.empty()) throw UsageError(say("package.only-written", lab));
    for (const AssignedTask& task : plan.assignment->tasks)
      plan.tasks.push_back(course.task(task.id));
    return plan;
  }
  std::string words = tasks;
  std::replace(words.begin(), words.end(), ',', ' ');
  std::istringstream stream(words);
  for (std::string id; stream >> id;) {
    const Task* const task = course.task(id);
    if (task == nullptr || &course.lab_of(*task) != plan.lab)
      throw UsageError(say("package.unknown-task", id, lab));
    plan.tasks.push_back(task);
  }
  if (plan.tasks.empty())
    for (const Task& task : plan.lab->tasks) plan.tasks.push_back(&task);
  else
    plan.what = words;
  return plan;
}

std::vector<std::string> make_package(const Course& course, const PackagePlan& plan,
                                      const fs::path& file) {
  require_solutions(course, *plan.lab);
  std::error_code absent;
  if (fs::exists(file, absent) && !fs::is_other(file))
    throw UsageError(say("package.there", file.string()));
  if (is_link_or_stream(file)) return package_through(course, plan, file);
  const fs::path folder = fs::absolute(file).parent_path();
  if (!fs::is_directory(folder)) throw UsageError(say("package.no-folder", folder.string()));
  if (const std::string trouble = trouble_with(folder); !trouble.empty())
    throw MachineError(say("package.not-packed", folder.string(), trouble));
  const fs::path aside = folder / ("." + file.filename().string() + ".unfinished");
  std::vector<std::string> leaks = Packer(course, plan, aside).make();
  if (leaks.empty()) fs::rename(aside, file);
  return leaks;
}

}  // namespace grader
