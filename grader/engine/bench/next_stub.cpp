// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/page_steps.hpp>
#include <grader/course/starters/starter.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/bench/next_stub.hpp>
#include <grader/engine/bench/watched_terminal.hpp>

#include <algorithm>
#include <chrono>
#include <set>
#include <thread>

namespace grader {
namespace {

constexpr std::chrono::seconds time_to_write{10};

using Stubs = std::set<std::string>;  // each is the text of the line that calls not_implemented

// The reference, in which only the regions with one of these stubs, or with none, are written.
std::string partly_written(const std::string& solution, const Stubs& written) {
  const std::string mark = "// STUB: ";
  std::string text;
  std::string markers;  // of the current region
  std::string body;
  bool has_stub = false;
  bool is_written = false;
  for (const std::string& line : lines_of(solution)) {
    if (has(line, "// END SOLUTION")) {
      text += has_stub && !is_written ? markers + line + "\n" : body;
      markers = body = "";
      has_stub = is_written = false;
    } else if (has(line, "// BEGIN SOLUTION") || has(line, "// STUB:")) {
      markers += line + "\n";
      if (!has(line, "not_implemented(")) continue;
      has_stub = true;
      is_written |= written.contains(without_margins(line.substr(line.find(mark) + mark.size())));
    } else {
      (markers.empty() ? text : body) += line + "\n";
    }
  }
  return strip(text, "").text;
}

struct ShownStub {
  std::string test;
  std::string stub;
  bool is_preview = false;
};

class StepWriter {
 public:
  StepWriter(const Course& course, const Task& task, const std::filesystem::path& copy)
      : task_(task),
        solution_(course.root / "solutions" / course.lab_of(task).folder),
        learner_(copy / "labs" / course.lab_of(task).folder) {}

  // Writes each file that changes, with a new comment, so that no cached object file fits.
  void save(const Stubs& written) {
    for (const std::string& file : task_.files) {
      const std::string text = partly_written(read_text(solution_ / file), written) + "// Save ";
      if (!read_text(learner_ / file).starts_with(text))
        write_text(learner_ / file, text + std::to_string(++saves_) + "\n");
    }
  }

  // Waits for a screen with a stub. Returns nullopt if a run of the whole task ends without one.
  // With `is_after_save`, the screens about the files as they were before are skipped.
  std::optional<ShownStub> await_stub(WatchedTerminal& terminal, bool is_after_save) const {
    while (const std::optional<std::string> screen = terminal.next_screen()) {
      is_after_save = is_after_save && !has(*screen, say("watch.checking", task_.id));
      if (is_after_save) continue;
      std::optional<ShownStub> shown = stub_on(*screen);
      if (shown) shown->is_preview = terminal.is_preview(*screen);
      if (shown || !terminal.is_preview(*screen)) return shown;
    }
    return std::nullopt;
  }

  std::optional<ShownStub> await_whole(WatchedTerminal& terminal,
                                       std::optional<ShownStub> shown) const {
    while (shown && shown->is_preview) shown = await_stub(terminal, false);
    return shown;
  }

 private:
  std::optional<ShownStub> stub_on(const std::string& screen) const {
    static const Pattern title(R"(\[2J(\w+\.\w+)  )");
    static const Pattern place(R"((\w+\.hpp):(\d+))");
    const auto test = title.find(screen);
    const auto stub = test ? place.find(screen.substr(test->position)) : std::nullopt;
    for (const std::string& file : task_.files) {
      if (!stub || !file.ends_with("/" + (*stub)[1])) continue;
      const std::vector<std::string> lines = lines_of(read_text(learner_ / file));
      return ShownStub{(*test)[1], without_margins(lines.at(std::stoul((*stub)[2]) - 1))};
    }
    return std::nullopt;
  }

  const Task& task_;
  const std::filesystem::path solution_;
  const std::filesystem::path learner_;
  int saves_ = 0;
};

std::optional<double> time_step(StepWriter& writer, WatchedTerminal& terminal, const Stubs& before,
                                const Stubs& after) {
  writer.save(before);
  if (!writer.await_whole(terminal, writer.await_stub(terminal, true))) return std::nullopt;
  std::this_thread::sleep_for(time_to_write);
  const auto start = std::chrono::steady_clock::now();
  const auto seconds = [&] {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
  };
  writer.save(after);
  const std::optional<ShownStub> first = writer.await_stub(terminal, true);
  const double first_s = seconds();
  const std::optional<ShownStub> whole = writer.await_whole(terminal, first);
  if (!whole) return std::nullopt;
  return whole->stub == first->stub ? first_s : seconds();
}

}  // namespace

std::optional<double> time_next_stub(const Course& course, const Task& task,
                                     const LearnerCopy& copy, const std::filesystem::path& grader) {
  const PageSteps steps = read_page_steps(course, task);
  StepWriter writer(course, task, copy.root());
  Stubs written;
  writer.save(written);
  WatchedTerminal terminal(grader, copy.root(), task.id);
  std::optional<ShownStub> shown = writer.await_stub(terminal, false);
  std::optional<std::pair<Stubs, Stubs>> timed;
  const std::vector<const Test*> tests = course.tests_of(task);
  const auto place = [&] { return std::ranges::find(tests, shown->test, &Test::id); };
  std::ptrdiff_t gained_max = 0;
  while (shown && steps.of_test.at(shown->test) != steps.last) {
    const Stubs before = written;
    const auto first = place();
    const int step = steps.of_test.at(shown->test);
    while (shown && steps.of_test.at(shown->test) <= step) {
      if (!written.insert(shown->stub).second) return std::nullopt;
      writer.save(written);
      shown = writer.await_stub(terminal, true);
    }
    if (!shown || place() - first <= gained_max) continue;
    gained_max = place() - first;
    timed = {before, written};
  }
  return timed ? time_step(writer, terminal, timed->first, timed->second) : std::nullopt;
}

}  // namespace grader
