// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An upload is judged once, and every learner has a row in the results. Nothing is built here: a
// submission passes the tests whose ids stand in its text. test_class_term.py judges real ones.
#include <grader/engine/class/class_folder.hpp>
#include <grader/engine/submission/own_work.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

#include <algorithm>

using namespace grader;

namespace {

const std::string all = "// 1a.01 1a.02 1a.h01\n";

class Classroom {
 public:
  // The first test gets a rule of its own, so that it earns points alone.
  Classroom() {
    course.replace("labs/01-ownership/lab.json", "\"own.once\"", "\"own.first\"");
    course.replace("labs/01-ownership/lab.json", "\"rules\": [",
                   R"("rules": [{"id": "own.first", "sentence": "First.", "source": "The book"},)");
  }

  void hand_in(const std::string& name, const std::string& text) const {
    handed_in_.write(name + "/box.hpp", text);
  }
  void hand_in_file(const std::string& name, const std::string& text) const {
    handed_in_.write(name, text);
  }
  std::string published(const std::string& file) const { return results_.read(file); }

  std::string result(const std::string& name, const std::string& column) const {
    const CsvTable table = read_csv(published("results.csv"));
    for (const CsvRow& row : table)
      if (row.front() == name) return row.at(column_in(table.front(), column));
    return "no row";
  }

  // Returns which tests were judged, as "1a.01 1a.02 of ada; ".
  std::string run() {
    judged_.clear();
    const Course loaded = course.load();
    Request request;
    request.tests = select(loaded, {"01"}, false);
    const auto one = [&](const Request& asked, const Submission& submission) {
      return judge_by_text(asked, submission);
    };
    options.what = "01";
    grade_class(results_.path(), {loaded, request, nullptr, "", one}, loaded.labs.front(), options,
                handed_in(handed_in_.path(), results_.path()),
                [&](const Learner& learner, const Assessment&, std::size_t, std::size_t) {
                  judged_ += "of " + learner.name + "; ";
                });
    return judged_;
  }

  CourseFixture course;
  TermOptions options;
  bool is_broken = false;  // the grader

 private:
  RunResult judge_by_text(const Request& asked, const Submission& submission) {
    const bool is_refused = !submission.refusal.empty();
    const std::string text = is_refused ? "" : submission.files.begin()->second;
    const bool is_reference = has(text, "work(39)");
    const std::string passing = is_reference ? all : text;
    RunResult run;
    run.mode = "judge";
    run.labs.emplace_back().tasks.emplace_back().id = "1a";
    for (const Test* test : asked.tests) {
      if (!is_refused && !is_reference) judged_ += test->id + " ";
      TestResult& result = run.labs.front().tasks.front().tests.emplace_back();
      result.id = test->id;
      result.task = test->task;
      result.rule = test->rule;
      result.message = submission.refusal;
      result.verdict = is_broken                ? Verdict::grader_error
                       : is_refused             ? Verdict::refused
                       : has(text, "#error")    ? Verdict::build
                       : has(passing, test->id) ? Verdict::pass
                                                : Verdict::wrong;
    }
    return run;
  }

  TempFolder handed_in_;
  TempFolder results_;
  std::string judged_;
};

}  // namespace

TEST_CASE("a submission is judged again only if it or its tests changed", "[class]") {
  Classroom room;
  room.hand_in("ada", all);
  room.hand_in("bob", "// 1a.01\n");
  CHECK(room.run() == "1a.01 1a.02 1a.h01 of ada; 1a.01 1a.02 1a.h01 of bob; ");
  CHECK(room.run().empty());
  room.course.folder.write("docs/01.md", "# Ownership\n\n## 1a Box\n\nA better page.\n");
  CHECK(room.run().empty());
  room.course.replace("grader/hidden/01-ownership/1a/more.cpp", "{", "{ ");
  CHECK(room.run() == "1a.01 1a.02 1a.h01 of ada; 1a.01 1a.02 1a.h01 of bob; ");
  room.hand_in("bob", "// 1a.02\n");
  CHECK(room.run() == "1a.01 1a.02 1a.h01 of bob; ");
}

TEST_CASE("two submissions with the same files get the verdicts of one", "[class]") {
  Classroom room;
  room.hand_in("ada", all);
  room.hand_in("bob", all);
  CHECK(room.run() == "1a.01 1a.02 1a.h01 of ada; of bob; ");
  CHECK(room.result("bob", "score") == "100");
}

TEST_CASE("a submission that the grader failed on is judged again", "[class]") {
  Classroom room;
  room.hand_in("ada", all);
  room.is_broken = true;
  room.run();
  CHECK(room.result("ada", "score").empty());
  CHECK(room.result("ada", "review") == "grader-error");
  room.is_broken = false;
  CHECK(room.run() == "1a.01 1a.02 1a.h01 of ada; ");
  CHECK(room.result("ada", "score") == "100");
}

TEST_CASE("a submission that can't be read has a row, and the others are judged", "[class]") {
  Classroom room;
  room.hand_in("ada", all);
  room.hand_in_file("empty/notes.txt", "I did it on paper.\n");
  CHECK(room.run() == "1a.01 1a.02 1a.h01 of ada; of empty; ");
  CHECK(room.result("empty", "score").empty());
  CHECK(has(room.result("empty", "note"), "labs/01-ownership/src/"));
  CHECK(has(room.published("reports/empty.txt"), "REFUSED"));
  CHECK(room.run().empty());
}

TEST_CASE("a task's only file may have its learner's name", "[class]") {
  Classroom room;
  room.hand_in_file("ada l.hpp", all);
  room.run();
  CHECK(room.result("ada l.hpp", "score") == "100");
}

TEST_CASE("a task's file is packed and taken in, whatever its ending", "[class]") {
  const CourseFixture course;
  const std::vector<std::string> files = {"src/a/story.txt", "src/b/story.txt", "src/plan.toml"};
  for (const std::string& file : files) {
    course.replace("labs/01-ownership/lab.json", "\"files\": [", "\"files\": [\"" + file + "\",");
    course.folder.write("solutions/01-ownership/" + file, "the reference\n");
    course.folder.write("labs/01-ownership/" + file, file);
  }
  const Course loaded = course.load();
  const TempFolder package;
  for (const auto& [place, text] : own_work(loaded, loaded.labs[0])) package.write(place, text);
  Submission taken = read_submission(loaded, {&loaded.labs[0]}, package.path());
  for (const std::string& file : files) CHECK(taken.files["labs/01-ownership/" + file] == file);
}

TEST_CASE("a row that needs review comes first, and has no score", "[class]") {
  Classroom room;
  room.hand_in("ada", "// nothing passes\n");
  room.hand_in("zed", "#error\n");
  room.run();
  const std::vector<std::string> lines = lines_of(room.published("results.csv"));
  REQUIRE(lines.size() == 3);
  CHECK(has(lines[0], "submission,score,max,bonus,1a,note,report,id,late,review,"));
  CHECK(lines[1].starts_with("\"zed\",,100,,,"));
  CHECK(has(lines[1], ",does-not-build,0"));
  CHECK(lines[2].starts_with("\"ada\",0,100,0,0,"));
  const std::string page = room.published("index.html");
  REQUIRE(has(page, ">ada<"));
  CHECK(page.find("does not build") < page.find(">ada<"));
}

TEST_CASE("a student with only a receipt has a row that needs review", "[class]") {
  Classroom room;
  room.hand_in_file("Lab 1_u1_attempt_2026-10-01-12-00-00.txt", "Name: A/../B (u1)\n");
  room.options.due = "2026-10-02";
  room.hand_in_file("Lab 1_u2_attempt_2026-10-01-12-00-00_box.hpp", all);
  room.run();
  CHECK(room.result("A/../B", "score").empty());
  CHECK(room.result("A/../B", "report").starts_with("reports/A_.._B_u1-"));
  CHECK(room.result("A/../B", "review") == "nothing-found");
}

TEST_CASE("another weight changes the score without judging anything", "[class]") {
  Classroom room;
  room.hand_in("ada", "// 1a.01\n");
  room.run();
  CHECK(room.result("ada", "score") == "50");
  room.course.replace("labs/01-ownership/lab.json", "\"weight\": 3", "\"weight\": 7");
  CHECK(room.run().empty());
  CHECK(room.result("ada", "score") == "70");
}

TEST_CASE("names stay text in a spreadsheet, in the page and on the disk", "[class]") {
  Classroom room;
  const std::string odd = "<b>\"Zo\xC3\xAB\", \n";
  for (const std::string name : {"=1+1", "@sum", "\xFF", odd.c_str()}) room.hand_in(name, all);
  room.run();
  const std::string table = room.published("results.csv");
  CHECK(table.starts_with("\xEF\xBB\xBFsubmission,"));
  CHECK(has(table, "\n\"'=1+1\",100,"));
  CHECK(has(table, "\n\"'@sum\",100,"));
  CHECK(has(table, "\"<b>\"\"Zo\xC3\xAB\"\","));
  CHECK(std::count(table.begin(), table.end(), '\n') == 5);
  CHECK(has(room.published("decisions-1.csv"), "\n\"'=1+1\","));
  const std::string page = room.published("index.html");
  CHECK_FALSE(has(page, "<b>\""));
  CHECK_FALSE(has(page, "<b>&quot;"));
  CHECK(has(page, "href=\"reports/%3D1%2B1.txt\""));
}

TEST_CASE("the page names the rules that submissions break, and a failed build breaks none",
          "[class]") {
  Classroom room;
  room.hand_in("ada", "// 1a.01\n");
  room.hand_in("zed", "#error\n");
  room.run();
  CHECK(has(room.published("index.html"), "Once."));
  CHECK_FALSE(has(room.published("index.html"), "First."));
}
