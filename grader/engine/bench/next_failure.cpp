// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/git.hpp>
#include <grader/course/mutants/kill_matrix.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/bench/next_failure.hpp>
#include <grader/engine/bench/watched_terminal.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <chrono>
#include <set>
#include <thread>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr std::chrono::seconds time_to_fix{10};

struct MadeMistake {
  fs::path patch;
  std::set<std::string> failing;  // the public tests that this mistake fails
};

std::vector<MadeMistake> mistakes_of(const Course& course, const Task& task) {
  const nlohmann::json rows = read_matrix(matrix_file(course, course.lab_of(task)));
  std::vector<MadeMistake> mistakes;
  for (const Mutant& mutant : load_mutants(course, &task)) {
    if (mutant.verdict != "WRONG" || !rows.contains(mutant.id)) continue;
    MadeMistake mistake{mutant.patch, {}};
    for (const std::string& id : rows[mutant.id].value("none", std::vector<std::string>()))
      if (course.test(id) != nullptr && !course.test(id)->is_hidden) mistake.failing.insert(id);
    if (!mistake.failing.empty()) mistakes.push_back(std::move(mistake));
  }
  return mistakes;
}

// The task's files in the bench's copy: the reference solution with some mistakes patched in.
class MistakenFiles {
 public:
  MistakenFiles(const Course& course, const Task& task, const fs::path& copy)
      : files_(task.files),
        solution_(course.root / "solutions" / course.lab_of(task).folder),
        workplace_(copy / "build/mutant"),
        patched_(workplace_ / "solutions" / course.lab_of(task).folder),
        learner_(copy / "labs" / course.lab_of(task).folder) {}

  // Returns false if the patches do not fit together.
  bool prepare(const std::vector<const MadeMistake*>& mistakes) const {
    fs::remove_all(workplace_);
    for (const std::string& file : files_) write_text(patched_ / file, read_text(solution_ / file));
    try {
      for (const MadeMistake* mistake : mistakes) apply_patch(workplace_, mistake->patch);
    } catch (const std::runtime_error&) {
      return false;
    }
    return true;
  }

  // Writes each file that has changed. `comment` is appended to make the text new, so that the
  // build cannot reuse a cached object file.
  void save(const std::string& comment) const {
    for (const std::string& file : files_) {
      const std::string text = read_text(patched_ / file) + "// ";
      if (!read_text(learner_ / file).starts_with(text))
        write_text(learner_ / file, text + comment + "\n");
    }
  }

 private:
  const std::vector<std::string> files_;
  const fs::path solution_;
  const fs::path workplace_;
  const fs::path patched_;
  const fs::path learner_;
};

// The offset in `screen` of the first failing test of this mistake, or npos if none is shown.
std::size_t place_on(const std::string& screen, const MadeMistake& mistake) {
  std::size_t place = std::string::npos;
  for (const std::string& id : mistake.failing)
    if (!has(screen, say("watch.passes", id))) place = std::min(place, screen.find(id + " "));
  return place;
}

std::optional<double> time_fix(WatchedTerminal& terminal, const MistakenFiles& files,
                               const MadeMistake& one, const MadeMistake& other) {
  std::optional<std::string> screen = terminal.next_screen();
  while (screen && terminal.is_preview(*screen)) screen = terminal.next_screen();
  if (!screen || place_on(*screen, one) == place_on(*screen, other)) return std::nullopt;
  const MadeMistake& left = place_on(*screen, one) < place_on(*screen, other) ? other : one;
  if (!files.prepare({&left})) return std::nullopt;
  std::this_thread::sleep_for(time_to_fix);
  terminal.skip_screens();
  const auto start = std::chrono::steady_clock::now();
  files.save("One mistake.");
  for (screen = terminal.next_screen(); screen; screen = terminal.next_screen()) {
    if (place_on(*screen, left) != std::string::npos)
      return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
    if (!terminal.is_preview(*screen)) break;
  }
  return std::nullopt;
}

}  // namespace

std::optional<double> time_next_failure(const Course& course, const Task& task,
                                        const LearnerCopy& copy, const fs::path& grader) {
  const std::vector<MadeMistake> mistakes = mistakes_of(course, task);
  const MistakenFiles files(course, task, copy.root());
  for (auto other = mistakes.begin(); other != mistakes.end(); ++other)
    for (auto one = mistakes.begin(); one != other; ++one) {
      const bool are_distinct = !other->failing.contains(*one->failing.begin()) &&
                                !one->failing.contains(*other->failing.begin());
      if (!are_distinct || !files.prepare({&*one, &*other})) continue;
      files.save("Two mistakes.");
      WatchedTerminal terminal(grader, copy.root(), task.id);
      return time_fix(terminal, files, *one, *other);
    }
  return std::nullopt;
}

}  // namespace grader
