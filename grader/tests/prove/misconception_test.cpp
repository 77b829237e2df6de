// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A known mistake is named only to a learner whose tests fail as that mistake's do.
#include <grader/course/mutants/kill_matrix.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/misconceptions.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

using namespace grader;

namespace {

std::string misconception_where(const std::string& signs, const std::string& failed_check,
                                const std::set<std::string>& without_hints = {}) {
  const CourseFixture fixture;
  fixture.folder.write("grader/mutants/01-ownership/matrix.json",
                       R"({"format": 1, "mutants": {"1a-one": {"none": ["1a.01"])" + signs + "}}}");
  Course course = fixture.load();
  course.syllabus.without_hints = without_hints;
  RunResult run;
  run.labs.emplace_back().id = "01";
  TaskResult& task = run.labs[0].tasks.emplace_back();
  task.id = "1a";
  for (const Test& test : course.labs[0].tests) {
    task.tests.emplace_back().id = test.id;
    task.tests.back().verdict = Verdict::pass;
  }
  task.tests[0].verdict = Verdict::wrong;
  task.tests[0].failure.emplace().expression = failed_check;
  name_misconceptions(course, run);
  return task.tests[0].misconception;
}

}  // namespace

TEST_CASE("misconception: named where the same tests fail at the same checks") {
  const std::string signs = R"x(, "signs": {"1a.01": "WRONG death.asserted()"})x";
  CHECK(misconception_where(signs, "death.asserted()").find("It leaks.") != std::string::npos);
  CHECK(misconception_where(signs, "death.line == line_of_move").empty());
  CHECK(misconception_where(signs, "death.asserted()", {"1a"}).empty());
}

TEST_CASE("misconception: a row that knows only tests or verdicts names nothing") {
  CHECK(misconception_where("", "anything").empty());
  CHECK(misconception_where(R"(, "signs": {"1a.01": "WRONG"})", "").empty());
}

namespace {

// Task 1a has the tests 1a.01 to 1a.08, and `outcomes` has a letter for each: it passes (.), fails
// (F), or is still to do (t). Every mutant's note names 1a.01, where the check sees 7.
std::string misconception_of(const std::string& rows, const std::string& outcomes,
                             const std::string& mode = "none") {
  const CourseFixture fixture;
  fixture.folder.write("grader/mutants/01-ownership/matrix.json", R"({"mutants": {)" + rows + "}}");
  RunResult run;
  run.sanitize = mode;
  run.labs.emplace_back().id = "01";
  TaskResult& task = run.labs[0].tasks.emplace_back();
  task.id = "1a";
  for (const char outcome : outcomes) {
    TestResult& test = task.tests.emplace_back();
    test.id = "1a.0" + std::to_string(task.tests.size());
    test.verdict = outcome == '.' ? Verdict::pass : Verdict::wrong;
    if (outcome == 't') test.verdict = Verdict::not_implemented;
    test.failure.emplace().actual = "7";
    test.failure->expression = "n == 1";
  }
  name_misconceptions(fixture.load(), run);
  return task.tests[outcomes.find('F')].misconception;
}

std::string row_seeing(const std::string& id, const std::string& value) {
  return '"' + id + R"(": {"none": ["1a.01", "1a.02"], "signs": {"1a.01": "WRONG n == 1"},)" +
         R"("values": {"1a.01": ")" + value + R"("}})";
}

std::string entry_of(const nlohmann::json& row, const char* field, const std::string& test) {
  return row.contains(field) ? row[field].value(test, "") : "";
}

// What a run of this mutant gives. Where its row is silent, the worst is assumed: each simulated
// test is a campaign, and a sign or a value equals that of another row with the same mark.
std::vector<Symptom> symptoms_in_row(const Course& course, const nlohmann::json& rows,
                                     const std::string& id, const std::string& mode) {
  const nlohmann::json& row = rows[id];
  std::vector<Symptom> symptoms;
  for (const Test* test : course.tests_of(*course.task(id.substr(0, 2)))) {
    Symptom& seen = symptoms.emplace_back();
    seen.test = test->id;
    seen.fails = std::count(row[mode].begin(), row[mode].end(), test->id) > 0;
    seen.is_campaign = test->flavour == Flavour::sim;
    seen.mark = entry_of(row, "marks", test->id);
    const auto take_sign = [&](const nlohmann::json& from) {
      if (!seen.sign.empty() || entry_of(from, "marks", test->id) != seen.mark) return;
      seen.sign = entry_of(from, "signs", test->id);
      seen.value = entry_of(from, "values", test->id);
    };
    take_sign(row);
    for (const nlohmann::json& other : rows) take_sign(other);
  }
  return symptoms;
}

}  // namespace

TEST_CASE("misconception: only an exact match of a finished task is named") {
  const std::string row = row_seeing("1a-one", "7");
  CHECK(has(misconception_of(row, "FF......"), "1a-one"));
  CHECK(has(misconception_of(row, "FF......", "asan"), "1a-one"));
  for (const char* outcomes : {"F.......", "FFF.....", ".F......", "FFt....."})
    CHECK(misconception_of(row, outcomes).empty());
  CHECK(misconception_of(row_seeing("1a-one", "8"), "FF......").empty());
}

TEST_CASE("misconception: of two that fit, neither is named") {
  const std::string one = row_seeing("1a-one", "7") + ",";
  CHECK(has(misconception_of(one + row_seeing("1a-two", "8"), "FF......"), "1a-one"));
  CHECK(misconception_of(one + row_seeing("1a-two", "7"), "FF......").empty());
}

TEST_CASE("misconception: marks compare step and message, but no places and no campaigns") {
  const auto failing = [](const std::string& step, const std::string& message) {
    TaskResult task;
    TestResult& test = task.tests.emplace_back();
    test.id = "1a.01";
    test.verdict = Verdict::wrong;
    test.message = message;
    test.failure.emplace().steps = {{1, step}};
    test.failure->failing_step = 1;
    return task;
  };
  nlohmann::json rows;
  rows["1a-one"]["none"].push_back("1a.01");
  rows["1a-one"]["marks"]["1a.01"] = mark_of(failing("close", "silent at a.hpp:3").tests[0]);
  const auto named = [&](const TaskResult& task) {
    return matching_mutant({}, rows, "none", symptoms_of(task));
  };
  CHECK(named(failing("open", "silent at a.hpp:3")).empty());
  CHECK(named(failing("close", "working at a.hpp:3")).empty());
  TaskResult same = failing("close", "silent at b.hpp:9");
  CHECK(named(same) == "1a-one");
  same.tests.emplace_back().verdict = Verdict::wrong;
  CHECK(named(same).empty());
  same.tests.back().campaign.emplace();
  CHECK(named(same) == "1a-one");
}

TEST_CASE("misconception: our mutants get their own names, and left out seldom another's") {
  const Course course = load_course(PATINA_ROOT);
  int all = 0, named_right = 0, named_wrong = 0;
  for (const Lab& lab : course.labs) {
    const nlohmann::json matrix = read_matrix(matrix_file(course, lab));
    for (const Task& task : lab.tasks) {
      nlohmann::json rows = nlohmann::json::object();
      for (const auto& [id, row] : matrix.items())
        if (!task.is_project && id.starts_with(task.id)) rows[id] = row;
      nlohmann::json others = rows;
      for (const auto& [id, row] : rows.items()) {
        std::string mode = row.contains("asan") ? "asan" : "none";
        if (row.contains("tsan")) mode = "tsan";
        const std::vector<Symptom> seen = symptoms_in_row(course, rows, id, mode);
        ++all;
        named_right += matching_mutant(course, rows, mode, seen) == id ? 1 : 0;
        others.erase(id);
        named_wrong += matching_mutant(course, others, mode, seen).empty() ? 0 : 1;
        others[id] = row;
      }
    }
  }
  CHECK(named_wrong * 100 <= all * 2);
  CHECK(named_right * 100 >= all * 80);
}

TEST_CASE("misconception: any two addresses are the same value, and no other two are") {
  const auto recorded = [](const std::string& actual) {
    TestResult test;
    test.failure.emplace().actual = actual;
    return value_of(test);
  };
  CHECK(recorded("0x00005584a3267790") == recorded("0x00007ffd76710790"));
  CHECK(recorded("0x00005584a3267790") != recorded("nullptr"));
  CHECK(recorded("300 (0x12c)") != recorded("301 (0x12d)"));
}

TEST_CASE("misconception: a damaged matrix names nothing") {
  for (const char* rows : {R"("1a-one": 5)", R"("1a-one": {"none": 5, "signs": []})", "]"})
    CHECK(misconception_of(rows, "F.......").empty());
}

TEST_CASE("known mistakes: a learner at home can find each of ours by a public test") {
  const Course course = load_course(PATINA_ROOT);
  for (const Mutant& mutant : load_mutants(course)) {
    INFO(mutant.id);
    CHECK(std::any_of(mutant.killed_by.begin(), mutant.killed_by.end(),
                      [&](const std::string& id) { return !course.test(id)->is_hidden; }));
  }
}
