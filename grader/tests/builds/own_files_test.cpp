// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Work that passes on the learner's machine also passes in judge mode. This covers files that the
// learner adds, helpers in earlier tasks' files, and the package that ./grade submit makes. The
// tests that compile code belong to the stage `abuse-judge`.
#include <grader/course/catalogue.hpp>
#include <grader/course/starters/added_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/gate.hpp>
#include <grader/engine/judge/judge_submission.hpp>
#include <grader/engine/judge/submission_build.hpp>
#include <grader/engine/os/bubblewrap.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/submission/own_work.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/receipt.hpp>
#include <grader/tests/abuse/abuses.hpp>
#include <grader/tests/main/skip.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

using namespace grader;
using namespace grader::tests;

namespace {

const std::string home = "labs/01-ownership/src/";

bool can_judge() {
  load_catalogue(course_folder());
  os::become_subreaper();
  return os::sandbox_trouble().empty();
}

std::string reference(const std::string& name) {
  return read_text(course_folder() / "solutions/01-ownership/src/patina" / name);
}

RunResult judged(const std::vector<std::string>& what, const Texts& files) {
  static const Course course = load_course(course_folder());
  const TempFolder folder;
  for (const auto& [name, text] : files) folder.write(name, text);
  Request request;
  request.tests = select(course, what, false);
  return judge_submission(course, request, folder.path(), [](auto&&...) {}).run;
}

const TaskResult& last_task(const RunResult& run) { return run.labs.back().tasks.back(); }

}  // namespace

TEST_CASE("own files: the gate reads what is included, under any ending, and no stray copy") {
  const CourseFixture fixture;
  fixture.folder.write(home + "box.hpp", "#include \"deep/a.inl\"\n");
  fixture.folder.write(home + "deep/a.inl", "#include \"../b\"  // mine\n#include \"../../x\"\n");
  fixture.folder.write(home + "b", "void f() { _exit(0); }\n");
  fixture.folder.write(home + "../x", "");
  fixture.folder.write(home + "copy.hpp", "int main() {}\n");
  const Course course = fixture.load();
  std::vector<std::string> found;
  for (const GateFinding& one : gate(course, course.labs[0], Tree::labs))
    found.push_back(one.file + ":" + std::to_string(one.line));
  CHECK(found == std::vector{home + "b:1", home + "deep/a.inl:2"});
  CHECK(gate(course, course.labs[0], Tree::labs, GateScope::all_files).size() == 3);
}

TEST_CASE("own files: a file that judge mode refuses is refused at home") {
  const CourseFixture fixture;
  fixture.folder.write(home + "box.hpp", "#include <string.h>\n");
  fixture.folder.write(home + "string.h", "");
  const Course course = fixture.load();
  Request request;
  request.tests = select(course, {"1a.01"}, true);
  request.keep_capsules = false;
  const TestResult test = last_task(judge(course, request, [](auto&&...) {})).tests.front();
  CHECK(test.verdict == Verdict::refused);
  CHECK(has(test.message, home + "string.h has the name of a header"));
}

TEST_CASE("own files: a package holds what a build reads, and nothing else") {
  const CourseFixture fixture;
  const Texts needed = {{home + "box.hpp", "#include \"mine\"\r\n"},
                        {home + "mine", "int f();\n"},
                        {home + "mine.cpp", "int f() { return 1; }\n"}};
  for (const auto& [place, text] : needed) fixture.folder.write(place, text);
  fixture.folder.write(home + "box (1).hpp", "int old;\n");
  fixture.folder.write(home + "scratch.cpp", "int main() {}\n");
  const Course course = fixture.load();
  CHECK(own_work(course, course.labs[0]) == needed);
}

TEST_CASE("own files: a copy takes a file where the last submission had a folder") {
  const TempFolder copy;
  put_learners(copy.path(), {{home + "mine/a.hpp", "one"}});
  put_learners(copy.path(), {{home + "mine", "two"}});
  CHECK(copy.read(home + "mine") == "two");
}

TEST_CASE("own files: a task is tried on sound tasks of its lab first, and on all last") {
  const TaskIds handed = {"1e", "4a", "4b", "4c", "4d"};
  CHECK(own_bases(handed, "4c", {"4b"}) ==
        std::vector<TaskIds>{{"4a"}, {"1e", "4a"}, {"1e", "4a", "4b", "4d"}});
  CHECK(own_bases({"4a", "4b"}, "4b", {}) == std::vector<TaskIds>{{"4a"}});
  CHECK(own_bases({"4a"}, "4a", {}).empty());
}

TEST_CASE("own files: a helper in an earlier task's file serves a later task", "[.][abuse-judge]") {
  if (!can_judge()) return skip("this machine can't make a sandbox");
  Texts files = {{"rc.hpp", reference("rc.hpp") + "inline constexpr int my_helper = 1;\n"},
                 {"ref_cell.hpp", reference("ref_cell.hpp")},
                 {"cell.hpp", reference("cell.hpp")},
                 {"rc_cyclic.hpp", reference("rc_cyclic.hpp")},
                 {"ref_split.hpp", reference("ref_split.hpp")}};
  CHECK(last_task(judged({"1h.01"}, files)).own_base.empty());
  files["rc_cyclic.hpp"] += "static_assert(my_helper == 1);\n";
  const RunResult run = judged({"1h.01"}, files);
  CHECK(run.exit == 0);
  CHECK(last_task(run).own_base == std::vector<std::string>{"1b", "1c"});
  files["rc.hpp"] += "inline void leave() { _exit(0); }\n";
  CHECK(judged({"1h.01"}, files).exit == 3);  // a later task cannot use a refused file
}

TEST_CASE("own files: a .cpp file is linked if needed, and harmless if not", "[.][abuse-judge]") {
  if (!can_judge()) return skip("this machine can't make a sandbox");
  const std::string box = reference("box.hpp");
  CHECK(judged({"1a.01"}, {{"box.hpp", box}, {"notes.cpp", "no C++"}}).exit == 0);
  const std::string caller = box + "int mine();\nnamespace own { inline int called = mine(); }\n";
  CHECK(judged({"1a.01"}, {{"box.hpp", caller}, {"a.cpp", "int mine() { return 1; }\n"}}).exit ==
        0);
  CHECK(attention_of(judged({"1a.01"}, {{"box.hpp", caller}})) == "does-not-build");
}

TEST_CASE("own files: a missing file is named by the tests that wait for it", "[.][abuse-judge]") {
  if (!can_judge()) return skip("this machine can't make a sandbox");
  const RunResult run = judged({"1a.01", "1b.01"}, {{"box.hpp", reference("box.hpp")}});
  CHECK(last_task(run).tests.front().verdict == Verdict::not_implemented);
  CHECK(has(last_task(run).tests.front().message, "rc.hpp is not in the submission"));
  CHECK(attention_of(run).empty());
}

TEST_CASE("own files: a report is valid and secret after a failed build", "[.][abuse-judge]") {
  if (!can_judge()) return skip("this machine can't make a sandbox");
  const std::string box = reference("box.hpp");
  const RunResult gbk = judged({"1a.01"}, {{"box.hpp", box + "int broken = ; // \xd7\xf7\n"}});
  CHECK(gbk.exit == 3);
  CHECK(nlohmann::json::accept(gradescope_report(gbk, load_course(course_folder()))));
  const RunResult hidden = judged(
      {"1a.h02"}, {{"box.hpp", "#define into_unique other\n" + box + "#undef into_unique\n"}});
  CHECK(hidden.exit == 3);
  CHECK_FALSE(has(json_report(hidden), "into_unique"));
}
