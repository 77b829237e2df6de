// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Progress belongs to the code that is there now, with the files that it includes.
#include <grader/course/starters/code_version.hpp>
#include <grader/course/text.hpp>
#include <grader/gradebook/outbox.hpp>
#include <grader/gradebook/standing.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

#include <chrono>

namespace grader::code_version_test {
namespace {

namespace fs = std::filesystem;
using Ids = std::vector<std::string>;

constexpr const char* src = "labs/01-ownership/src/";
constexpr const char* box_with_helper = "#include \"parts/helper.hpp\"\n";

Ids all_tests() { return {"1a.01", "1a.02", "1a.h01"}; }

// Has done task 1a with two helper files, a day ago.
class Learner {
 public:
  Learner() {
    write("box.hpp", box_with_helper);
    write("parts/helper.hpp", "#include <deep.hpp>\n#include <vector>\n");
    write("deep.hpp", "int deep();\n");
    for (const fs::path& file : files_under(course.root / src))
      fs::last_write_time(file, fs::file_time_type::clock::now() - std::chrono::hours(24));
  }

  void write(const std::string& file, const std::string& text) const {
    fixture.folder.write(src + file, text);
  }
  [[nodiscard]] Fingerprints code() const { return fingerprints(course, {course.test("1a.01")}); }

  void run(const Ids& tests, Verdict verdict) const { run(tests, verdict, code()); }
  void run(const Ids& tests, Verdict verdict, const Fingerprints& before) const {
    REQUIRE(record_run(course.root, run_of(tests, verdict), before).empty());
  }

  // Leaves the rows that version 0.7.0 wrote for a run in which all tests passed.
  void pass_in_older_version() const {
    const std::int64_t at_s = seconds_now() - 60;
    LearnerProgress(course.root).record(run_of(all_tests(), Verdict::pass), at_s);
    Database database(course.root / ".grader/progress.sqlite3", Access::read_write);
    database.run("DROP TABLE code; DROP TABLE code_verdicts");
    database.prepare("INSERT INTO judged SELECT test, ?, at_s FROM tests")
        .bind(1, fingerprint_of(course, *course.task("1a")))
        .step();
  }

  [[nodiscard]] TaskStanding task() const {
    return standing(course, LearnerProgress(course.root).tests()).front();
  }

  CourseFixture fixture;
  Course course = fixture.load();

 private:
  static RunResult run_of(const Ids& tests, Verdict verdict) {
    RunResult run;
    run.tree = "labs";
    TaskResult& task = run.labs.emplace_back().tasks.emplace_back();
    task.id = "1a";
    for (const std::string& id : tests) {
      task.tests.emplace_back().id = id;
      task.tests.back().verdict = verdict;
    }
    return run;
  }
};

}  // namespace

TEST_CASE("code version: a task is done only with the helpers that it has passed with") {
  const Learner learner;
  const bool is_upgraded = GENERATE(false, true);
  is_upgraded ? learner.pass_in_older_version() : learner.run(all_tests(), Verdict::pass);
  learner.write("unused.hpp", "broken\n");
  CHECK(learner.task().is_done());
  learner.write(GENERATE("box.hpp", "parts/helper.hpp", "deep.hpp", "linked.cpp"), "broken\n");
  CHECK(learner.task().is_stale);
  CHECK_FALSE(learner.task().is_done());
}

TEST_CASE("code version: going back to code that has passed brings its verdicts back") {
  const Learner learner;
  const bool is_upgraded = GENERATE(false, true);
  is_upgraded ? learner.pass_in_older_version() : learner.run(all_tests(), Verdict::pass);
  learner.write("box.hpp", "broken\n");
  learner.run({"1a.01"}, Verdict::wrong);
  CHECK(learner.task().passed == 2);
  learner.write("box.hpp", box_with_helper);
  CHECK(learner.task().is_done());
  learner.write("box.hpp", "broken\n");
  CHECK(learner.task().tried == 1);
}

TEST_CASE("code version: an edit after going back keeps the count of the code that came back") {
  const Learner learner;
  learner.run(all_tests(), Verdict::pass);
  learner.write("deep.hpp", "broken\n");
  learner.run(all_tests(), Verdict::wrong);
  learner.write("deep.hpp", "int deep();\n");
  REQUIRE(learner.task().is_done());
  learner.write("deep.hpp", "int deep();  // a comment\n");
  CHECK(learner.task().passed == 3);
  CHECK(learner.task().is_stale);
}

TEST_CASE("code version: going back to code that has failed brings its failure back") {
  const Learner learner;
  learner.run(all_tests(), Verdict::wrong);
  learner.write("deep.hpp", "fixed\n");
  learner.run(all_tests(), Verdict::pass);
  learner.write("deep.hpp", "int deep();\n");
  CHECK(LearnerProgress(learner.course.root).tests().at("1a.02").last == Verdict::wrong);
  CHECK(learner.task().passed == 0);
}

TEST_CASE("code version: a helper that is removed, or written at last, makes another version") {
  const Learner learner;
  learner.run(all_tests(), Verdict::pass);
  fs::remove(learner.course.root / src / "deep.hpp");
  CHECK(learner.task().is_stale);
  learner.run(all_tests(), Verdict::build);
  learner.write("deep.hpp", "int other();\n");
  CHECK(LearnerProgress(learner.course.root).tests().at("1a.01").code == JudgedCode::other);
}

TEST_CASE("code version: a run during which a file was saved is about neither text") {
  const Learner learner;
  const Fingerprints before = learner.code();
  learner.write("deep.hpp", "fixed\n");
  learner.run(all_tests(), Verdict::pass, before);
  CHECK(learner.task().is_stale);
  learner.write("deep.hpp", "int deep();\n");
  CHECK(learner.task().is_stale);
}

TEST_CASE("code version: another task's file counts only where no reference can stand in") {
  Learner learner;
  Task& other = learner.course.labs[0].tasks.emplace_back();
  other.id = "1b";
  other.files = {"src/deep.hpp"};
  Task& task = learner.course.labs[0].tasks[0];
  CHECK(code_paths(learner.course, task).contains(src + std::string("deep.hpp")));
  task.uses = {"1b"};
  CHECK_FALSE(code_paths(learner.course, task).contains(src + std::string("deep.hpp")));
  fs::remove_all(learner.course.root / "solutions");
  CHECK(code_paths(learner.course, task).contains(src + std::string("deep.hpp")));
}

TEST_CASE("code version: an older version's pass ends with an edit of a task that it includes") {
  Learner learner;
  Task& other = learner.course.labs[0].tasks.emplace_back();
  other.id = "1b";
  other.files = {"src/deep.hpp"};
  learner.pass_in_older_version();
  learner.write("deep.hpp", "broken\n");
  CHECK_FALSE(learner.task().is_done());
}

TEST_CASE("code version: a new run does not renew verdicts that were recorded without a text") {
  const Learner learner;
  learner.pass_in_older_version();
  Database(learner.course.root / ".grader/progress.sqlite3", Access::read_write)
      .run("DELETE FROM judged");
  learner.write("box.hpp", "broken\n");
  learner.run({"1a.01"}, Verdict::pass);
  CHECK_FALSE(learner.task().is_done());
}

TEST_CASE("code version: only the newest hundred versions are kept") {
  const Learner learner;
  for (int save = 0; save < 103; ++save) {
    learner.write("box.hpp", "#include <typed" + std::to_string(save) + ">\n");
    learner.run({"1a.01"}, Verdict::build);
  }
  Database database(learner.course.root / ".grader/progress.sqlite3", Access::read_write);
  CHECK(database.number("SELECT count(*) FROM code") == 100);
  CHECK(database.number("SELECT count(*) FROM code_verdicts") == 100);
  CHECK(LearnerProgress(learner.course.root).tests().at("1a.01").code == JudgedCode::current);
}

TEST_CASE("code version: a room's board gets the verdicts of the code that is there") {
  const Learner learner;
  write_text(outbox_file(learner.course.root), "1a.01 -\n1a.02 -\n");
  learner.run(all_tests(), Verdict::pass);
  learner.write("box.hpp", "broken\n");
  learner.run({"1a.01"}, Verdict::wrong);
  learner.write("box.hpp", box_with_helper);
  learner.run({"1a.02"}, Verdict::pass);
  const std::string outbox = read_text(outbox_file(learner.course.root));
  CHECK(outbox.substr(outbox.rfind("1a.01")).starts_with("1a.01 PASS"));
}

}  // namespace grader::code_version_test
