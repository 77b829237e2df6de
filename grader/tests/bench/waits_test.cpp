// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of `bench waits`. A shell script replaces the grader that is timed, and records its
// arguments and the state of the learner's files. No test asserts how long anything took.
#include <grader/course/catalogue.hpp>
#include <grader/engine/bench/waits_report.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include <set>

using namespace grader;
using Catch::Contains;

namespace {

namespace fs = std::filesystem;
using Lines = std::vector<std::string>;

const char* const scripted_grader = R"sh(#!/bin/sh
notes=${0%/*}
echo "$1 $2" >>"$notes/commands"
echo "$PWD $CCACHE_DISABLE" >>"$notes/places"
for file in labs/01-ownership/src/*; do
  echo "$2 ${file##*/} $(grep -c 'BEGIN SOLUTION' "$file")" >>"$notes/solved"
  grep static_assert "$file" >>"$notes/edits"
done
tests=
for id in 1a.01 1a.02 1a.h01 1b.01 1b.02 1b.04; do
  verdict=PASS
  [ "$id" != "$(cat "$notes/failing")" ] || verdict=WRONG
  tests="$tests${tests:+,}{\"id\": \"$id\", \"verdict\": \"$verdict\", \"message\": \"So.\"}"
done
echo "{\"labs\": [{\"tasks\": [{\"tests\": [$tests]}]}]}" >"$6"
)sh";

std::string test_line(const std::string& id, const std::string& flavour, const std::string& modes) {
  return R"({"id": ")" + id + R"(", "task": "1b", "visibility": "public", "weight": 1, )" +
         R"("flavour": ")" + flavour + R"(", "modes": [)" + modes +
         R"(], "timeout_s": 5, "rule": "own.once"},)";
}

// The fixture with a second task, which has two files, and tests of two flavours.
struct TwoTasks : CourseFixture {
  TwoTasks() {
    const std::string manifest = "labs/01-ownership/lab.json";
    replace(manifest, R"(#1a-box"})",
            R"(#1a-box"}, {"id": "1b", "title": "Rc", "kind": "stretch", "points": 10,
               "minutes": [5, 9], "measured": false, "files": ["src/rc.hpp", "src/weak.hpp"],
               "uses": ["1a"], "chapter": "docs/01.md#1b-rc"})");
    replace(manifest, R"("tests": [)",
            R"("tests": [)" + test_line("1b.01", "plain", "") + test_line("1b.02", "plain", "") +
                test_line("1b.03", "sim", R"("asan")") + test_line("1b.04", "sim", ""));
    for (const std::string file : {"rc.hpp", "weak.hpp"})
      folder.write("solutions/01-ownership/src/" + file,
                   "// BEGIN SOLUTION(1b)\n// STUB: todo();\nwork();\n// END SOLUTION\n");
    folder.write("notes/failing", "");
    use_grader(scripted_grader);
  }

  void use_grader(const std::string& script) const {
    folder.write("notes/grader", script);
    fs::permissions(folder / "notes/grader", fs::perms::owner_all);
  }

  WaitsResult measure(const Lines& ids) const {
    const Course course = load();
    std::vector<const Task*> tasks;
    for (const std::string& id : ids) tasks.push_back(course.task(id));
    return measure_waits(course, tasks, folder / "notes/grader", [](auto...) {});
  }

  Lines noted(const std::string& what) const { return lines_of(folder.read("notes/" + what)); }
};

Wait wait_of(const std::string& command, double wall_s) { return {command, wall_s, 1.5, 0, ""}; }

// Makes a result with one task for each pair. A pair holds the seconds that the task's slowest test
// takes, and the seconds that the whole task takes.
WaitsResult result_of(const std::vector<std::pair<double, double>>& seconds) {
  load_catalogue(PATINA_ROOT);
  WaitsResult result;
  for (const auto& [test_s, task_s] : seconds)
    result.tasks.push_back({"1a",
                            wait_of("run 1a", 99),
                            {wait_of("run 1a.01", 0.1), wait_of("run 1a.09", test_s)},
                            wait_of("run 1a", task_s),
                            ""});
  return result;
}

}  // namespace

TEST_CASE("bench waits runs a task, one public test of each flavour, and the task again") {
  const TwoTasks course;
  const WaitsResult result = course.measure({"1a", "1b"});
  CHECK(course.noted("commands") ==
        Lines{"run 1a", "run 1a.01", "run 1a", "run 1b", "run 1b.01", "run 1b.04", "run 1b"});
  REQUIRE(result.tasks.size() == 2);
  CHECK(result.tasks[0].error.empty());
  // 1b.03 runs only under AddressSanitizer, so it is no error that the run has no verdict for it.
  CHECK(result.tasks[1].error.empty());
  CHECK(result.tasks[1].tests.size() == 2);
}

TEST_CASE("The learner of bench waits has done the tasks up to the measured one") {
  const TwoTasks first;
  first.measure({"1a"});
  CHECK_THAT(first.folder.read("notes/solved"),
             Catch::StartsWith("1a box.hpp 1\n1a rc.hpp 0\n1a weak.hpp 0\n"));
  const TwoTasks second;
  second.measure({"1b"});
  CHECK_THAT(second.folder.read("notes/solved"),
             Catch::StartsWith("1b box.hpp 1\n1b rc.hpp 1\n1b weak.hpp 1\n"));
}

TEST_CASE("Each edit of bench waits gives every file of the task tokens that it never had") {
  const TwoTasks course;
  course.measure({"1b"});
  course.measure({"1b"});
  const Lines edits = course.noted("edits");
  CHECK(edits.size() == 12);  // 2 runs of the bench, times 3 edits, times 2 files
  CHECK(std::set(edits.begin(), edits.end()).size() == 6);
}

TEST_CASE("bench waits works in a copy without a compiler cache, and leaves nothing behind") {
  const TwoTasks course;
  course.folder.write("labs/01-ownership/src/box.hpp", "mine");
  course.folder.write("labs/01-ownership/src/added.hpp", "mine too");
  course.folder.write("build/waits/course/labs/01-ownership/src/stale.hpp", "of a killed bench");
  course.measure({"1a"});
  const fs::path copy = fs::canonical(course.folder.path()) / "build/waits/course";
  CHECK(course.noted("places") == Lines(3, copy.string() + " 1"));
  CHECK_THAT(course.folder.read("notes/solved"), !Contains("added") && !Contains("stale"));
  CHECK(course.folder.read("labs/01-ownership/src/box.hpp") == "mine");
  CHECK_FALSE(fs::exists(copy));
}

TEST_CASE("A verdict other than PASS is an error of bench waits, and gives no figure") {
  const TwoTasks course;
  course.folder.write("notes/failing", "1a.h01");
  const WaitsResult result = course.measure({"1a", "1b"});
  CHECK(result.tasks[1].error.empty());
  CHECK_FALSE(result.is_all_met());
  CHECK_THAT(waits_text(result),
             Contains("1a    ERROR, not measured: ./grade run 1a: 1a.h01 got WRONG") &&
                 Contains("4 of 4 goals could not be judged"));
  const auto json = nlohmann::json::parse(waits_json(result));
  CHECK(json["tasks"][0]["first_run"].is_null());
  CHECK(json["tasks"][1]["whole_task"]["command"] == "run 1b");
  CHECK(json["goals"][0]["seconds"].is_null());
}

TEST_CASE("A grader that fails, or judges nothing, is an error of bench waits") {
  const TwoTasks course;
  const auto error_with = [&](const std::string& script) {
    course.use_grader("#!/bin/sh\n" + script + "\n");
    return course.measure({"1a"}).tasks.front().error;
  };
  CHECK_THAT(error_with("echo disk full; exit 70"), Contains("code 70") && Contains("disk full"));
  CHECK_THAT(error_with("true"), Contains("no report"));
  CHECK_THAT(error_with(R"(echo '{"labs": []}' >"$6")"), Contains("no verdict for 1a.01"));
}

TEST_CASE("bench waits says what this copy of the course lacks before it copies anything") {
  const TwoTasks course;
  CHECK_THROWS_AS(measure_first_waits(course.load(), "grader", [](auto...) {}), UsageError);
  fs::remove_all(course.folder / "solutions");
  CHECK_THROWS_AS(course.measure({"1a"}), UsageError);
  CHECK_FALSE(fs::exists(course.folder / "build"));
}

TEST_CASE("Each first wait is one command in a new copy, with the tasks done that it needs") {
  const TwoTasks notes;
  notes.use_grader(R"sh(#!/bin/sh
solved=$(grep -rl 'BEGIN SOLUTION' labs/*/src | cut -d/ -f2 | sort -u)
echo "$1 $2: $solved" >>"${0%/*}/commands"
mkdir build  # fails in a copy that is not new
)sh");
  const TempFolder folder;
  for (const char* part : {"labs", "solutions"})
    fs::create_directory_symlink(fs::path(PATINA_ROOT) / part, folder / part);
  const WaitsResult result = measure_first_waits(load_course(folder.path()),
                                                 notes.folder / "notes/grader", [](auto...) {});
  CHECK(notes.noted("commands") == Lines{"run 3a.01: 03-raft", "demo : ", "play 04: 04-mvcc"});
  REQUIRE(result.firsts.size() == 3);
  CHECK_THAT(result.firsts[0].wait.error, Contains("no report"));
  CHECK(result.firsts[1].wait.error.empty());
  CHECK(result.firsts[2].wait.error.empty());
}

TEST_CASE("The waits meet their goals if every task meets one bound, and half of them the other") {
  CHECK(result_of({{3, 8}, {8, 20}}).is_all_met());
  CHECK_FALSE(result_of({{3, 8}, {8.1, 20}}).is_all_met());
  CHECK_FALSE(result_of({{3, 8}, {8, 20.1}}).is_all_met());
  CHECK_FALSE(result_of({{3, 8}, {4, 8}, {4, 8}}).is_all_met());
  CHECK_FALSE(result_of({{3, 8}, {3, 9}, {3, 9}}).is_all_met());
}

TEST_CASE("The next failure has a goal for the median, and one of two previews for each task") {
  WaitsResult result = result_of({{1, 1}, {1, 1}, {1, 1}});
  result.tasks[0].watch = {"1a.01", "", 1, 0.1, "", 1.5};
  result.tasks[1].watch = {"1b.01", "", 1, 0.1, "", 2.5};
  result.tasks[2].watch = {"1c.01", "", 4, 0.1, "", 7};
  CHECK_THAT(waits_text(result),
             Contains("2.5 s   goal 4 s: met") && Contains("2.5 s   goal 2 s: MISSED"));
  result.tasks[1].watch = {"1b.01", "", 1, 0.1, "", std::nullopt};
  CHECK_THAT(waits_text(result), Contains("goal 4 s: not judged"));
}

TEST_CASE("The table of waits shows the slowest test, a missed goal and a busy machine") {
  WaitsResult result = result_of({{9, 7}});
  CHECK_THAT(waits_text(result),
             Contains("1a       9.0    1.5        7.0    1.5       99.0    1.5     run 1a.09\n") &&
                 Contains("9.0 s   goal 8 s: MISSED") && Contains("7.0 s   goal 20 s: met") &&
                 Contains("2 of 4 goals are missed") && !Contains("do not quote"));
  result.tasks[0].tests[0].others = 0.5;
  CHECK_THAT(waits_text(result), Contains("kept 0.5 processors busy"));
}

TEST_CASE("A first wait is judged by its CPU time or its wall time, as its goal says") {
  WaitsResult result = result_of({});
  result.firsts = {{"lab-03", wait_of("run 3a.01", 70), true, 60},
                   {"kv", wait_of("play 04 kv", 31), false, 30},
                   {"demo", {"demo", 1, 1, 0, "it ended."}, false, 90}};
  CHECK_THAT(waits_text(result),
             Contains("1.5 s   goal 60 s: met") && Contains("31.0 s   goal 30 s: MISSED") &&
                 Contains("./grade demo: it ended.") && Contains("goal 90 s: not judged"));
  const auto json = nlohmann::json::parse(waits_json(result));
  CHECK(json["first"][1]["wait"]["wall_s"] == 31);
  CHECK(json["first"][2]["wait"].is_null());
  CHECK(json["met"] == false);
}
