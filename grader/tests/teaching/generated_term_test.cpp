// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Generates random school terms, which are sequences of uploads, grading decisions and runs of
// `class`, and checks each against term_model.hpp. A failure is shrunk to a few steps.
//
// PATINA_TERM_SEED sets the first seed. With PATINA_TERM_SECONDS, the test runs for that long.
#include <grader/course/catalogue.hpp>
#include <grader/tests/teaching/term_model.hpp>

#include <catch2/catch.hpp>

#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <functional>
#include <iostream>
#include <random>

using namespace grader::recorded;
using grader::Course;
using grader::TermOptions;

namespace {

constexpr unsigned terms_by_default = 40;
constexpr int steps_of_term = 40;

struct TermStep {
  std::string words;
  std::function<void(Term&, TermModel&)> play;
};

using TermSteps = std::vector<TermStep>;

class TermGenerator {
 public:
  explicit TermGenerator(unsigned seed) : dice_(seed) {}

  TermSteps steps() {
    TermSteps steps;
    for (int number = 1; number <= steps_of_term; ++number) {
      const std::size_t kind = below(20);
      if (kind < 3) steps.push_back(upload());
      if (kind >= 3 && kind < 5) steps.push_back(correction());
      if (kind >= 5 && kind < 12) steps.push_back(entry(number));
      if (kind >= 12 && kind < 14) steps.push_back(exchange());
      if (kind >= 14) steps.push_back(command());
    }
    return steps;
  }

 private:
  std::size_t below(std::size_t bound) { return dice_() % bound; }
  std::size_t some_learner() { return below(4) == 0 ? 1 : 0; }
  std::size_t some_assistant() { return below(3) == 0 ? 2 : 1; }

  TermStep upload() {
    const std::size_t learner = some_learner();
    const Work work{static_cast<int>(below(4)), below(3) == 0 ? 1 : 0, below(3) == 0};
    return {fmt::format("{} uploads code {} and answer {}{}", name_of(learner), work.code,
                        work.answer, work.is_late ? ", late" : ""),
            [=](Term& term, TermModel&) { term.uploads[learner] = work; }};
  }

  // The teacher changes the points of a written part or of the task, or changes the tests. Playing
  // the same step again undoes the change.
  TermStep correction() {
    const std::size_t what = below(4);
    if (what < 2)
      return {fmt::format("the maximum of part {} changes", what + 1), [=](Term& term, TermModel&) {
                term.written_points[what] = 30 - term.written_points[what];
              }};
    if (what == 2)
      return {"the task's points change",
              [](Term& term, TermModel&) { term.task_points = 70 - term.task_points; }};
    return {"the tests change", [](Term& term, TermModel&) { term.is_strict = !term.is_strict; }};
  }

  TermStep entry(int number) {
    const std::size_t person = below(2) == 0 ? teacher : some_assistant();
    const std::size_t learner = some_learner();
    const std::size_t column = below(column_count);
    std::string text = grader::Points(100 + number, 100).text();
    if (column == word) text = below(3) == 0 ? "keep" : "accept";
    if (column == score && below(4) == 0) text = "0";
    if (below(4) == 0) text.clear();
    return {fmt::format("person {} enters {} \"{}\" for {}", person, headings[column], text,
                        name_of(learner)),
            [=](Term&, TermModel& model) { model.enter(person, learner, column, text); }};
  }

  TermStep exchange() {
    const std::size_t person = some_assistant();
    if (below(4) == 0)
      return {fmt::format("the copy of person {} is saved over decisions.csv", person),
              [=](Term&, TermModel& model) { model.overwrite(person); }};
    return {fmt::format("person {} gets a copy", person),
            [=](Term&, TermModel& model) { model.copy(person); }};
  }

  TermStep command() {
    const std::size_t merged = below(3) == 0 ? some_assistant() : teacher;
    TermOptions options;
    options.publishes_all = below(2) == 0;
    if (options.publishes_all && merged == teacher && below(3) == 0)
      options.held = below(2) == 0 ? "confirm" : "drop";
    if (options.publishes_all && below(4) == 0)
      options.written_points = below(2) == 0 ? "scale" : "keep";
    std::string words = options.publishes_all ? "class --publish" : "class";
    if (!options.held.empty()) words += " --held " + options.held;
    if (!options.written_points.empty()) words += " --written-points " + options.written_points;
    if (merged != teacher) words += fmt::format(" --merge (the copy of person {})", merged);
    return {words, [=](Term&, TermModel& model) { model.run(options, merged); }};
  }

  std::mt19937 dice_;
};

// Plays the steps, and returns the first broken rule, if any. Every term begins with a run of
// `class`, after which each assistant gets a copy of decisions.csv.
std::optional<TermFault> fault_in(const Course& course, const TermSteps& steps) {
  RecordedClass room(course);
  TermModel model(room);
  try {
    model.run({});
    for (std::size_t person = 1; person < person_count; ++person) model.copy(person);
    for (const TermStep& step : steps) step.play(room.term, model);
  } catch (const TermFault& fault) {
    return fault;
  } catch (const grader::UsageError& error) {
    return TermFault{"good input is not refused", error.what()};
  }
  return std::nullopt;
}

// Shrinks a failure, and describes the steps that remain. Removes blocks of steps, and then single
// steps, as long as the same rule is still broken.
std::string shrunk_story(const Course& course, TermSteps steps, TermFault fault) {
  for (const std::ptrdiff_t size : {16, 8, 4, 2, 1, 1}) {
    for (std::ptrdiff_t at = std::ssize(steps) - size; at >= 0; at -= size) {
      TermSteps fewer = steps;
      fewer.erase(fewer.begin() + at, fewer.begin() + at + size);
      const std::optional<TermFault> found = fault_in(course, fewer);
      if (!found || found->rule != fault.rule) continue;
      steps = fewer;
      fault = *found;
    }
  }
  std::string story;
  for (const TermStep& step : steps) story += "  " + step.words + "\n";
  return story + "Broken: " + fault.rule + ": " + fault.details;
}

// Points TMPDIR at /dev/shm. Each run of `class` syncs its files, and on a real disk these syncs
// would take most of the test's time.
class TemporaryFilesInMemory {
 public:
  TemporaryFilesInMemory() : before_(std::filesystem::temp_directory_path()) {
    if (::access("/dev/shm", W_OK) == 0) ::setenv("TMPDIR", "/dev/shm", 1);
  }
  ~TemporaryFilesInMemory() { ::setenv("TMPDIR", before_.c_str(), 1); }
  TemporaryFilesInMemory(const TemporaryFilesInMemory&) = delete;
  TemporaryFilesInMemory& operator=(const TemporaryFilesInMemory&) = delete;

 private:
  std::filesystem::path before_;
};

unsigned number_from(const char* variable, unsigned otherwise) {
  const char* const text = std::getenv(variable);
  return text == nullptr ? otherwise : static_cast<unsigned>(std::stoul(text));
}

}  // namespace

TEST_CASE("in a random term, a decision stays with what it was about", "[term]") {
  const TemporaryFilesInMemory in_memory;
  const grader::CourseFixture fixture;
  const Course course = fixture.load();
  const unsigned first = number_from("PATINA_TERM_SEED", 1);
  const std::chrono::seconds length(number_from("PATINA_TERM_SECONDS", 0));
  const auto end = std::chrono::steady_clock::now() + length;
  unsigned terms = 0;
  for (; terms < terms_by_default || std::chrono::steady_clock::now() < end; ++terms) {
    const TermSteps steps = TermGenerator(first + terms).steps();
    const std::optional<TermFault> fault = fault_in(course, steps);
    INFO("PATINA_TERM_SEED=" << first + terms);
    INFO((fault ? shrunk_story(course, steps, *fault) : ""));
    REQUIRE_FALSE(fault.has_value());
  }
  if (length.count() > 0) std::cout << terms << " terms\n";
}

TEST_CASE("a merged keep does not move the teacher's score to the kept upload", "[term]") {
  const grader::CourseFixture fixture;
  const Course course = fixture.load();
  const auto play = [](Term& term, TermModel& model) {
    model.enter(teacher, 0, score, "1");
    model.run({});
    model.enter(1, 0, word, "keep");
    term.uploads[0] = Work{1, 0, false};
    model.run({});
    model.enter(teacher, 0, score, "2");
    model.run({}, 1);
  };
  const std::optional<TermFault> fault = fault_in(course, {{"", play}});
  INFO((fault ? fault->rule : ""));
  CHECK_FALSE(fault.has_value());
}
