// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of mutants that are a single file, in which a note of fields precedes the patch. The
// mutants of CourseFixture are folders, which is the older format 1.
#include <grader/course/checks/check.hpp>
#include <grader/course/git.hpp>
#include <grader/course/mutants/proofs.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

#include <algorithm>

using namespace grader;
using Catch::Contains;

namespace {

const std::string mutant_path = "grader/mutants/01-ownership/1a-single.diff";
const std::string mutant_note =
    "task: 1a\nmode: asan\nkilled_by: 1a.01 1a.h01\nverdict: LEAK\nrule: own.once\n"
    "what: It leaks: \"twice\".\nsource: The caf\u00e9's book\n\n";
const std::string mutant_patch =
    "--- a/solutions/01-ownership/src/box.hpp\n+++ b/solutions/01-ownership/src/box.hpp\n"
    "@@ -5,3 +5,3 @@\n   work(0);\n-  work(1);\n+  leak(1);\n   work(2);\n";

std::string replaced(std::string text, const std::string& from, const std::string& to) {
  for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
  return text;
}

std::string with_note(const std::string& from, const std::string& to) {
  return replaced(mutant_note, from, to) + mutant_patch;
}

struct WithMutant : CourseFixture {
  explicit WithMutant(const std::string& text) { folder.write(mutant_path, text); }

  Mutant mutant(const std::string& id = "1a-single") const {
    const std::vector<Mutant> all = load_mutants(load());
    const auto found =
        std::find_if(all.begin(), all.end(), [&](const Mutant& one) { return one.id == id; });
    REQUIRE(found != all.end());
    return *found;
  }

  std::string findings() const {
    CheckReport report;
    check_proofs(load(), report);
    std::string text;
    for (const Finding& finding : report.findings)
      text += finding.place + ": " + finding.sentence + "\n";
    return text;
  }
};

void expect_read(const std::string& text) {
  const WithMutant course(text);
  const Mutant mutant = course.mutant();
  CHECK(mutant.task == "1a");
  CHECK(mutant.mode == "asan");
  CHECK(mutant.killed_by == std::vector<std::string>{"1a.01", "1a.h01"});
  CHECK(mutant.verdict == "LEAK");
  CHECK(mutant.rule == "own.once");
  CHECK(mutant.what == "It leaks: \"twice\".");
  CHECK(mutant.source == "The caf\u00e9's book");
  CHECK(course.findings().empty());
  apply_patch(course.folder.path(), mutant.patch);
  CHECK_THAT(course.folder.read("solutions/01-ownership/src/box.hpp"), Contains("leak(1)"));
}

// Both the loader and course-check name the file and the cause.
void expect_refused(const std::string& text, const std::string& cause) {
  const WithMutant course(text);
  CHECK_THROWS_WITH(load_mutants(course.load()), Contains(mutant_path + ": " + cause));
  CHECK_THAT(course.findings(), Contains(mutant_path + ": " + cause));
}

}  // namespace

TEST_CASE("A mutant's file gives its note, and git applies it as it is") {
  expect_read(mutant_note + mutant_patch);
  expect_read(with_note("\n\n", "\n"));
  expect_read(with_note("1a.01 ", " 1a.01,\t"));
  expect_read(mutant_note +
              "diff --git a/solutions/01-ownership/src/box.hpp "
              "b/solutions/01-ownership/src/box.hpp\n" +
              mutant_patch);
}

TEST_CASE("A byte order mark, or CRLF in the note, changes nothing of a mutant") {
  expect_read("\xEF\xBB\xBF" + mutant_note + mutant_patch);
  expect_read(with_note("\n", "\r\n"));
}

TEST_CASE("A patch with CRLF keeps its note, and whoever applies it learns the cause") {
  const WithMutant course(replaced(mutant_note + mutant_patch, "\n", "\r\n"));
  const auto names_cause = Contains(mutant_path + ": its lines end in CRLF");
  CHECK(course.mutant().verdict == "LEAK");
  CHECK_THAT(course.findings(), names_cause);
  CHECK_THROWS_WITH(apply_patch(course.folder.path(), course.mutant().patch), names_cause);
}

TEST_CASE("A file that is no mutant is refused with its name and the cause") {
  expect_refused(with_note("rule: own.once\n", ""), "its field \"rule\" is missing");
  expect_refused(with_note("LEAK", " "), "its field \"verdict\" is missing");
  expect_refused(with_note("mode:", "mood:"), "line 2 is not a field");
  expect_refused(with_note("mode: asan", "task: 1a"), "line 2 gives the field \"task\" a second");
  expect_refused(with_note("\u00e9", "\xE9"), "line 7 is not UTF-8");
  expect_refused(mutant_note, "has no patch");
  expect_refused(mutant_patch, "its field \"task\" is missing");
  expect_refused("", "its field \"task\" is missing");
  expect_refused(mutant_note + mutant_patch + std::string(1 << 20, '\n'), "is larger than");
}

TEST_CASE("A mutant's file names a task, tests, a mode, a verdict and a rule that exist") {
  for (const std::string known : {"1a\n", "1a.h01", "asan", "LEAK", "own.once"})
    CHECK_THAT(WithMutant(with_note(known, "x" + known)).findings(), Contains(mutant_path + ": "));
  CHECK_THROWS_WITH(WithMutant(with_note("1a\n", "9z\n")).mutant(), Contains("\"9z\""));
  CHECK_THROWS_WITH(WithMutant(with_note("1a.h01", "1a.99")).mutant(), Contains("1a.99"));
}

TEST_CASE("Mutants are read in the order of their ids") {
  const WithMutant course(mutant_note + mutant_patch);
  course.folder.write("grader/mutants/01-ownership/._1a-single.diff", "of macOS");
  std::vector<std::string> ids;
  for (const Mutant& mutant : load_mutants(course.load())) ids.push_back(mutant.id);
  CHECK(ids == std::vector<std::string>{"1a-one", "1a-single", "1a-three", "1a-two"});
}
