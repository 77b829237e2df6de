// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/git.hpp>
#include <grader/course/mutants/proofs.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/bench/watch_waits.hpp>
#include <grader/engine/bench/watched_terminal.hpp>

#include <algorithm>
#include <chrono>
#include <thread>

namespace grader {
namespace fs = std::filesystem;
namespace {

struct WrongEdit {
  std::string mutant;
  std::string test;
  fs::path file;  // the learner's file in the bench's copy
  std::string right_text;
  std::string wrong_text;
};

const Test* public_killer(const Course& course, const Mutant& mutant, Flavour flavour) {
  if (mutant.mode != to_string(flavour) || mutant.verdict != "WRONG" || !has_content(mutant.patch))
    return nullptr;
  for (const std::string& id : mutant.killed_by)
    if (const Test* test = course.test(id); !test->is_hidden && test->flavour == flavour)
      return test;
  return nullptr;
}

std::optional<WrongEdit> wrong_edit_for(const Course& course, const Task& task,
                                        const fs::path& copy, Flavour flavour) {
  for (const Mutant& mutant : load_mutants(course, &task)) {
    const Test* const test = public_killer(course, mutant, flavour);
    if (test == nullptr) continue;
    const std::vector<std::string> files = files_of(mutant.patch);
    if (files.size() != 1) continue;
    const fs::path name = fs::path(files.front()).lexically_relative("solutions");
    const std::string own = name.lexically_relative(course.lab_of(task).folder);
    if (std::ranges::count(task.files, own) == 0) continue;
    const fs::path patched = copy / "build/mutant";
    const std::string right_text = read_text(course.root / files.front());
    write_text(patched / files.front(), right_text);
    apply_patch(patched, mutant.patch);
    return WrongEdit{mutant.id, test->id, copy / "labs" / name, right_text,
                     read_text(patched / files.front())};
  }
  return std::nullopt;
}

std::string with_typo(const WrongEdit& edit) {
  const auto differs = std::ranges::mismatch(edit.wrong_text, edit.right_text).in1;
  const auto at = static_cast<std::size_t>(differs - edit.wrong_text.begin());
  std::string text = edit.wrong_text;
  return text.insert(text.rfind('\n', at) + 1, "retrun 1;\n");
}

// Returns whether the next preview has this verdict. Screens of the whole task are skipped.
bool await_preview(WatchedTerminal& terminal, const std::string& verdict) {
  while (const std::optional<std::string> screen = terminal.next_screen())
    if (terminal.is_preview(*screen)) return has(*screen, verdict);
  return false;
}

}  // namespace

std::optional<WatchWaits> measure_watch(const Course& course, const Task& task,
                                        const LearnerCopy& copy, const fs::path& grader) {
  std::optional<WrongEdit> edit = wrong_edit_for(course, task, copy.root(), Flavour::plain);
  if (!edit) edit = wrong_edit_for(course, task, copy.root(), Flavour::explore);
  if (!edit) return std::nullopt;
  WatchWaits waits{edit->test, edit->mutant, 0, 0, ""};
  write_text(edit->file, edit->wrong_text);
  WatchedTerminal terminal(grader, copy.root(), edit->test);
  const auto time_save = [&](const std::string& text, const char* verdict, double& seconds) {
    std::this_thread::sleep_for(std::chrono::seconds(1));
    const auto start = std::chrono::steady_clock::now();
    write_text(edit->file, text);
    const bool is_shown = await_preview(terminal, edit->test + " " + verdict);
    seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
    return is_shown;
  };
  // The object store's keys hash a file's text, so a new comment is enough to force a
  // recompilation.
  const bool is_measured =
      await_preview(terminal, edit->test + " WRONG") &&
      time_save(edit->wrong_text + "// Edited.\n", "WRONG", waits.wrong_edit_s) &&
      time_save(with_typo(*edit), "BUILD", waits.typo_s);
  if (!is_measured) waits.error = say("waits.no-screen", edit->mutant);
  return waits;
}

}  // namespace grader
