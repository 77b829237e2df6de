// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Whether an earlier task passes is known until its text changes.
#include <grader/engine/judge/done_tasks.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

using namespace grader;

namespace {

class Noted {
 public:
  explicit Noted(Verdict verdict, const Request& asked = {}) : course_(fixture_.load()) {
    fixture_.replace("labs/01-ownership/src/box.hpp", "// A Box.", "#include \"helper.hpp\"");
    write("labs/01-ownership/src/helper.hpp", "");
    request_ = asked;
    for (const Test& test : course_.labs[0].tests) request_.tests.push_back(&test);
    FileStates files;
    const TaskStates states = task_states(course_, request_, files);
    RunResult run;
    run.labs.emplace_back().id = "01";
    TaskResult& task = run.labs[0].tasks.emplace_back();
    task.id = "1a";
    for (const Test* test : request_.tests) {
      TestResult& result = task.tests.emplace_back();
      result.id = test->id;
      result.visibility = test->is_hidden ? Visibility::hidden : Visibility::open;
      result.verdict = test->is_hidden ? Verdict::crash : verdict;
    }
    note_outcomes(course_, request_, states, run);
  }

  std::optional<bool> known() const {
    FileStates files;
    return known_outcome(course_, request_, course_.labs[0].tasks[0], files);
  }
  void write(const std::string& file, const char* text = "// other text\n") const {
    fixture_.folder.write(file, text);
  }

 private:
  CourseFixture fixture_;
  Course course_;
  Request request_;
};

}  // namespace

TEST_CASE("done tasks: what all public tests said holds, whatever the hidden ones said") {
  CHECK(Noted(Verdict::pass).known() == true);
  CHECK(Noted(Verdict::wrong).known() == false);
}

TEST_CASE("done tasks: another text of the task, or of what is given, has to be judged") {
  const Noted noted(Verdict::pass);
  noted.write("labs/01-ownership/src/other.hpp");  // of no task that it rests on
  CHECK(noted.known() == true);
  noted.write(GENERATE("labs/01-ownership/src/box.hpp", "labs/01-ownership/src/helper.hpp"));
  CHECK_FALSE(noted.known().has_value());
  const Noted again(Verdict::pass);
  again.write("labs/01-ownership/include/given.hpp");
  CHECK_FALSE(again.known().has_value());
}

TEST_CASE("done tasks: a time-out, and a run with a seed of its own, teach nothing") {
  CHECK_FALSE(Noted(Verdict::timeout).known().has_value());
  Request request;
  request.seed = 7;
  CHECK_FALSE(Noted(Verdict::pass, request).known().has_value());
}
