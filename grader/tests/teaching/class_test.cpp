// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A class is judged once, and what is published changes only when its teacher agrees. Nothing is
// built here: a submission passes the tests whose ids stand in its text. test_class_term.py
// judges real ones.
#include <grader/engine/class/class_folder.hpp>
#include <grader/engine/class/class_sheet.hpp>
#include <grader/engine/submission/own_work.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

#include <algorithm>

using namespace grader;

namespace {

class Classroom {
 public:
  void hand_in(const std::string& name, const std::string& text) const {
    handed_in_.write(name + "/box.hpp", text);
  }
  void hand_in_file(const std::string& name, const std::string& text) const {
    handed_in_.write(name, text);
  }
  void withdraw(const std::string& name) const { std::filesystem::remove_all(handed_in_ / name); }
  void overwrite(const std::string& file, const std::string& text) const {
    results_.write(file, text);
  }
  std::string published(const std::string& file) const { return results_.read(file); }

  // Returns which tests were judged, as "1a.01 1a.02 of ada; ".
  std::string judge() {
    judged_.clear();
    const Course loaded = course.load();
    Request request;
    request.tests = select(loaded, {"01"}, false);
    const auto one = [&](const Request& asked, const Submission& submission) {
      return judge_by_text(asked, submission);
    };
    class_ = judge_class(loaded, request, handed_in(handed_in_.path(), results_.path()),
                         results_ / "records", one,
                         [&](const JudgedHandedIn& judged, std::size_t, std::size_t) {
                           if (!judged.is_kept) judged_ += "of " + judged.from.name + "; ";
                         });
    return judged_;
  }

  std::vector<ScoreChange> publish(bool is_agreed = false) const {
    const Course loaded = course.load();
    TermOptions options;
    options.publishes_all = is_agreed;
    ClassFolder folder(results_.path(), loaded, loaded.labs.front(), options,
                       handed_in(handed_in_.path(), results_.path()));
    return folder.publish_results(class_).changes;
  }

  CourseFixture course;
  bool is_broken = false;  // the grader

 private:
  RunResult judge_by_text(const Request& asked, const Submission& submission) {
    const bool is_refused = !submission.refusal.empty();
    const std::string text = is_refused ? "" : submission.files.begin()->second;
    RunResult run;
    run.mode = "judge";
    run.labs.emplace_back().tasks.emplace_back().id = "1a";
    for (const Test* test : asked.tests) {
      if (!is_refused) judged_ += test->id + " ";
      TestResult& result = run.labs.front().tasks.front().tests.emplace_back();
      result.id = test->id;
      result.rule = test->rule;
      result.message = submission.refusal;
      result.verdict = is_broken             ? Verdict::grader_error
                       : is_refused          ? Verdict::refused
                       : has(text, "#error") ? Verdict::build
                       : has(text, test->id) ? Verdict::pass
                                             : Verdict::wrong;
    }
    return run;
  }

  TempFolder handed_in_;
  TempFolder results_;
  std::vector<JudgedHandedIn> class_;
  std::string judged_;
};

const std::string all = "// 1a.01 1a.02 1a.h01\n";

}  // namespace

TEST_CASE("a submission is judged again only if it or its tests changed", "[class]") {
  Classroom room;
  room.hand_in("ada", all);
  room.hand_in("bob", "// 1a.01\n");
  CHECK(room.judge() == "1a.01 1a.02 1a.h01 of ada; 1a.01 1a.02 1a.h01 of bob; ");
  CHECK(room.judge().empty());
  room.course.folder.write("docs/01.md", "# Ownership\n\n## 1a Box\n\nA better page.\n");
  CHECK(room.judge().empty());
  room.hand_in("bob", "// 1a.02\n");
  CHECK(room.judge() == "1a.01 1a.02 1a.h01 of bob; ");
  room.course.replace("grader/hidden/01-ownership/1a/more.cpp", "{", "{ ");
  CHECK(room.judge() == "1a.01 1a.02 1a.h01 of ada; 1a.01 1a.02 1a.h01 of bob; ");
}

TEST_CASE("two submissions with the same files get the verdicts of one", "[class]") {
  Classroom room;
  room.hand_in("ada", all);
  room.hand_in("bob", all);
  CHECK(room.judge() == "1a.01 1a.02 1a.h01 of ada; of bob; ");
  room.publish();
  CHECK(has(room.published("results.csv"), "\"bob\",100,"));
}

TEST_CASE("a submission that the grader failed on is judged again", "[class]") {
  Classroom room;
  room.hand_in("ada", all);
  room.is_broken = true;
  room.judge();
  room.publish();
  CHECK(has(room.published("results.csv"), "\"ada\",,,,,"));
  room.is_broken = false;
  CHECK(room.judge() == "1a.01 1a.02 1a.h01 of ada; ");
  CHECK(room.publish().empty());
  CHECK(has(room.published("results.csv"), "\"ada\",100,100,0,100,"));
}

TEST_CASE("a submission that can't be read has a row, and the others are judged", "[class]") {
  Classroom room;
  room.hand_in("ada", all);
  room.hand_in_file("empty/notes.txt", "I did it on paper.\n");
  CHECK(room.judge() == "1a.01 1a.02 1a.h01 of ada; of empty; ");
  room.publish();
  CHECK(has(room.published("results.csv"), "\"empty\",,100,,,"));
  CHECK(has(room.published("results.csv"), "labs/01-ownership/src/"));
  CHECK(has(room.published("reports/empty.txt"), "REFUSED"));
  CHECK(room.judge().empty());
}

TEST_CASE("a task's only file may have its learner's name", "[class]") {
  Classroom room;
  room.hand_in_file("ada l.hpp", all);
  room.judge();
  room.publish();
  CHECK(has(room.published("results.csv"), "\"ada l.hpp\",100,"));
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

TEST_CASE("a published score stays until the teacher agrees to the new one", "[class]") {
  Classroom room;
  room.hand_in("ada", "// 1a.01\n");
  room.hand_in("bob", all);
  room.judge();
  CHECK(room.publish().empty());
  room.hand_in("ada", "// 1a.01 1a.02\n");
  room.hand_in("eve", all);
  room.withdraw("bob");
  room.judge();
  const std::vector<ScoreChange> changes = room.publish();
  REQUIRE(changes.size() == 2);
  CHECK(changes[0].from == "50");
  CHECK(changes[0].to == "66.67");
  CHECK(has(changes[0].why, "1a.02 WRONG -> PASS"));
  CHECK(changes[1].to.empty());
  CHECK(has(room.published("results.csv"), "\"ada\",50,"));
  CHECK(has(room.published("results.csv"), "\"bob\",100,"));
  CHECK(has(room.published("results.csv"), "\"eve\",100,"));
  CHECK(has(room.published("reports/ada.txt"), "50"));
  CHECK(room.publish(true).size() == 2);
  CHECK(has(room.published("results.csv"), "\"ada\",66.67,"));
  CHECK_FALSE(has(room.published("results.csv"), "bob"));
  CHECK(room.publish().empty());
}

TEST_CASE("a row that needs review comes first, has no score, and holds back no later one",
          "[class]") {
  Classroom room;
  room.hand_in("ada", "// nothing passes\n");
  room.hand_in("zed", "#error\n");
  room.judge();
  room.publish();
  const std::vector<std::string> lines = lines_of(room.published("results.csv"));
  REQUIRE(lines.size() == 3);
  CHECK(has(lines[0], "submission,score,max,bonus,1a,hints,note,report,id,late,review,"));
  CHECK(lines[1].starts_with("\"zed\",,100,,,"));
  CHECK(has(lines[1], ",does-not-build,0"));
  CHECK(lines[2].starts_with("\"ada\",0,100,0,0,"));
  const std::string page = room.published("index.html");
  REQUIRE(has(page, ">ada<"));
  CHECK(page.find("does not build") < page.find(">ada<"));
  room.hand_in("zed", all);
  room.judge();
  CHECK(room.publish().empty());
  CHECK(has(room.published("results.csv"), "\"zed\",100,"));
  room.hand_in("zed", "#error\n");
  room.judge();
  CHECK(has(room.publish().at(0).to, "needs review"));
  CHECK(has(room.published("results.csv"), "\"zed\",100,"));
}

TEST_CASE("a student with only a receipt has a row that needs review", "[class]") {
  Classroom room;
  room.hand_in_file("Lab 1_u1_attempt_2026-10-01-12-00-00.txt", "Name: A/../B (u1)\n");
  room.judge();
  room.publish();
  CHECK(has(room.published("results.csv"), "\"A/../B\",,100,"));
  CHECK(has(room.published("results.csv"), "\"reports/A_.._B_u1-"));
  CHECK(has(room.published("results.csv"), "\"u1\",,nothing-found,"));
}

TEST_CASE("a score that was published without an id stays its student's", "[class]") {
  Classroom room;
  const std::string entry = "Student A_101_assignsubmission_file";
  room.overwrite("records/published.json",
                 R"({"format": 1, "lab": "01", "rows": {")" + key_of_entry(entry) + R"(": {
    "name": "old", "report": "old.txt", "submission": "0", "score": "50", "max": "100",
    "bonus": "0", "tasks": [], "verdicts": {}, "note": "", "hints": -1}}})");
  room.hand_in(entry, all);
  room.judge();
  const std::vector<ScoreChange> changes = room.publish();
  REQUIRE(changes.size() == 1);
  CHECK(changes[0].from + " " + changes[0].to == "50 100");
  CHECK(lines_of(room.published("results.csv")).size() == 2);
  room.publish(true);
  CHECK(has(room.published("results.csv"), "\"Student A\",100,"));
  CHECK(has(room.published("results.csv"), "\"reports/Student A_101.txt\",\"101\","));
}

TEST_CASE("another weight changes the score without judging anything", "[class]") {
  Classroom room;
  room.hand_in("ada", "// 1a.01\n");
  room.judge();
  room.publish();
  room.course.replace("labs/01-ownership/lab.json", "\"weight\": 3", "\"weight\": 7");
  CHECK(room.judge().empty());
  const std::vector<ScoreChange> changes = room.publish();
  REQUIRE(changes.size() == 1);
  CHECK(changes[0].from == "50");
  CHECK(changes[0].to == "70");
}

TEST_CASE("names stay text in a spreadsheet, in the page and on the disk", "[class]") {
  Classroom room;
  const std::string odd = "<b>\"Zo\xC3\xAB\", \n";
  for (const std::string name : {"=1+1", "@sum", "\xFF", odd.c_str()}) room.hand_in(name, all);
  room.judge();
  room.publish();
  const std::string table = room.published("results.csv");
  CHECK(table.starts_with("\xEF\xBB\xBFsubmission,"));
  CHECK(has(table, "\n\"'=1+1\",100,"));
  CHECK(has(table, "\n\"'@sum\",100,"));
  CHECK(has(table, "\"<b>\"\"Zo\xC3\xAB\"\","));
  CHECK(std::count(table.begin(), table.end(), '\n') == 5);
  const std::string page = room.published("index.html");
  CHECK_FALSE(has(page, "<b>"));
  CHECK(has(page, "href=\"reports/%3D1%2B1.txt\""));
}

TEST_CASE("the page names the rules that most submissions break, and no stub breaks one",
          "[class]") {
  const CourseFixture course;
  ClassRows rows;
  rows["a"].verdicts = {{"1a.01", "WRONG"}, {"1a.02", "CRASH"}};
  rows["b"].verdicts = {{"1a.01", "LEAK"}, {"1a.02", "PASS"}};
  rows["c"].verdicts = {{"1a.01", "NOT_IMPLEMENTED"}, {"1a.02", "BUILD"}};
  const Course loaded = course.load();
  const std::vector<BrokenRule> broken = broken_rules(loaded, rows);
  REQUIRE(broken.size() == 1);
  CHECK(broken[0].rule->id == "own.once");
  CHECK(broken[0].submissions == 2);
}
