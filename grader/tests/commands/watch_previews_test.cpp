// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Which tests `watch` previews after a save. Nothing is compiled here.
#include <grader/cli/watch_previews.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

namespace grader::watch_previews_test {
namespace {

constexpr const char* page =
    "Now `1a.01` to\n`1a.03` pass. Write more, and 1a.05, and 1a.06 pass. "
    "Now 1a.07 and all remaining tests pass.";

// A task of nine tests. Its file has three stubs, at which the tests have stopped.
class Watched {
 public:
  Watched() {
    load_catalogue(PATINA_ROOT);
    course.root = folder.path();
    Lab& lab = course.labs.emplace_back();
    lab.tasks.emplace_back().id = "1a";
    lab.tasks.back().chapter = "page.md";
    for (int number = 1; number <= 9; ++number) {
      lab.tests.emplace_back().id = "1a.0" + std::to_string(number);
      lab.tests.back().task = "1a";
    }
    tests = course.tests_of(lab.tasks.back());
    folder.write("page.md", page);
    folder.write("box.hpp", "make();\ncopy();\nmove();\n");
  }

  // One letter for each test: P passes, a digit is the line of its stub, B does not build, a dot
  // has not run, and a small letter is the rule that the test broke.
  RunResult run(const std::string& letters) const {
    RunResult result;
    TaskResult& task = result.labs.emplace_back().tasks.emplace_back();
    for (std::size_t i = 0; i < letters.size(); ++i) {
      if (letters[i] == '.') continue;
      TestResult& test = task.tests.emplace_back();
      test.id = tests[i]->id;
      test.rule = letters.substr(i, 1);
      test.verdict = letters[i] == 'P' ? Verdict::pass : Verdict::wrong;
      if (letters[i] == 'B') test.verdict = Verdict::build;
      if (letters[i] > '9') continue;
      test.verdict = Verdict::not_implemented;
      test.stub_file = "box.hpp";
      test.stub_line = static_cast<unsigned>(letters[i] - '0');
    }
    return result;
  }

  TempFolder folder;
  Course course;
  PreviewPlan::Tests tests;
};

std::string numbers(const PreviewPlan::Tests& tests) {
  std::string text;
  for (const Test* test : tests) text += test->id.back();
  return text;
}

}  // namespace

TEST_CASE("A test is in the step whose sentence names it, or in that of the test before it") {
  const Watched watched;
  const PageSteps steps = steps_on_page(page, watched.tests);
  std::string text;
  for (const auto& [id, step] : steps.of_test) text += std::to_string(step);
  CHECK(text == "000011222");
  CHECK(steps.last == 2);
  CHECK(steps_on_page("", watched.tests).of_test.at("1a.09") == 0);
}

TEST_CASE("The page of each core task says which tests its first step turns green") {
  load_catalogue(PATINA_ROOT);
  const Course course = load_course(PATINA_ROOT);
  for (const Lab& lab : course.labs) {
    for (const Task& task : lab.tasks) {
      INFO(task.id);
      if (task.is_core) CHECK(read_page_steps(course, task).last > 0);
    }
  }
}

TEST_CASE("A save that removes the stub on screen previews the tests up to the next stub") {
  const Watched watched;
  PreviewPlan plan(watched.course);
  const auto first = [&] { return numbers(plan.first(watched.tests, *watched.tests[0])); };
  plan.note(watched.run("112111333"));
  watched.folder.write("box.hpp", "// A new line.\n  make();\ncopy();\nmove();\n");
  CHECK(first() == "1");
  watched.folder.write("box.hpp", "// make();\ncopy();\nmove();\n");
  CHECK(first() == "123");
  watched.folder.write("box.hpp", "move();\n");
  CHECK(first() == "12345");  // the page tells apart what the last run could not
  plan.note(watched.run("BBBBBBBBB"));
  CHECK(first() == "12345");
  plan.note(watched.run("a"));
  CHECK(first() == "1");
  plan.note(watched.run("P"));
  CHECK(numbers(plan.next(watched.tests)) == "2345");
}

TEST_CASE("The preview of a step skips none of its tests, whatever their flavours") {
  Watched watched;
  watched.course.labs[0].tests[1].flavour = Flavour::compile;
  watched.course.labs[0].tests[2].flavour = Flavour::explore;
  PreviewPlan plan(watched.course);
  plan.note(watched.run("111133333"));
  watched.folder.write("box.hpp", "move();\n");
  CHECK(numbers(plan.first(watched.tests, *watched.tests[0])) == "12345");
}

TEST_CASE("After a fix, the first test that broke another rule is previewed at once") {
  const Watched watched;
  PreviewPlan plan(watched.course);
  plan.note(watched.run("aaaaaaabb"));
  CHECK(numbers(plan.likely(watched.tests, *watched.tests[0]).back()) == "28");
  CHECK(numbers(plan.first(watched.tests, *watched.tests[0])) == "1");
  plan.note(watched.run("P"));
  CHECK(numbers(plan.next(watched.tests)) == "28");
}

TEST_CASE("The previews end after a few rounds, and the whole run takes over") {
  const Watched watched;
  PreviewPlan plan(watched.course);
  plan.note(watched.run("aaaaaaaaa"));
  std::string previewed;
  for (auto tests = plan.first(watched.tests, *watched.tests[0]); !tests.empty();
       tests = plan.next(watched.tests)) {
    plan.note(watched.run(std::string(previewed.size(), '.') + "P"));
    previewed += numbers(tests);
  }
  CHECK(previewed == "12345");
}

}  // namespace grader::watch_previews_test
