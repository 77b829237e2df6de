// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An edit outdates only those results of the kill matrix that it can change.
#include <grader/course/checks/check.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/prove/matrix.hpp>
#include <grader/engine/prove/mutant_proof.hpp>
#include <grader/engine/prove/variant_run.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

namespace grader::kill_matrix_test {
namespace {

constexpr const char* public_file = "labs/01-ownership/tests/1a/box.cpp";
constexpr const char* hidden_file = "grader/hidden/01-ownership/1a/more.cpp";
constexpr const char* compile_file = "labs/01-ownership/tests/1a/compile/copy.cpp";
constexpr const char* patch_file = "grader/mutants/01-ownership/1a-one.diff";

// A course with three mutants. Their rows in the kill matrix are up to date, and say that each
// mutant fails 1a.01 and 1a.02.
struct MeasuredCourse : CourseFixture {
  MeasuredCourse() {
    for (const Mutant& mutant : mutants) renew(mutant, {"1a.01", "1a.02"});
  }

  // Updates the mutant's row as `prove --stale` would if the mutant failed the tests in `failing`.
  void renew(const Mutant& mutant, const std::set<std::string>& failing) const {
    ProveRequest request;
    request.is_full = true;
    request.outdated = outdated_tests(course, {mutant});
    MutantProof proof;
    proof.mutant = mutant;
    proof.outcome = Outcome::killed;
    const TestsByMode tests = tests_to_run(course, mutant, request);
    for (const Test* test : tests.at(Sanitize::none)) {
      proof.tests_run.insert(test->id);
      if (!failing.contains(test->id)) continue;
      proof.row[Sanitize::none].push_back(test->id);
      proof.marks[test->id] = "mark";
    }
    write_row(course, proof);
  }

  // Lists the outdated tests of each mutant, for example "1a-one: 1a.01; 1a-two: 1a.01; ".
  std::string outdated() const {
    std::string words;
    for (const auto& [mutant, tests] : outdated_tests(course, mutants)) {
      words += mutant + ":";
      for (const Test* test : tests) words += " " + test->id;
      words += "; ";
    }
    return words;
  }

  nlohmann::json row_of(const Mutant& mutant) const {
    return read_matrix(matrix_file(course, course.labs[0])).at(mutant.id);
  }

  Course course = load();
  std::vector<Mutant> mutants = load_mutants(course);
};

std::string for_all(const std::string& tests) {
  return "1a-one: " + tests + "; 1a-three: " + tests + "; 1a-two: " + tests + "; ";
}

}  // namespace

TEST_CASE("kill matrix: comments, layout, titles and a patch's context outdate nothing") {
  const MeasuredCourse measured;
  measured.replace(public_file, "{\n}", "{  // Why.\n\n  /* And how. */ }");
  measured.replace(public_file, "destroys its value", "drops \"\n  \"what it owns");
  measured.replace(compile_file, "says so", "refuses");
  measured.replace(patch_file, "-3 +2,0 @@\n-free();  // once\n",
                   "-9 +9 @@\n context\n-free();  // at last\n+// Nothing.\n");
  CHECK(measured.outdated().empty());
}

TEST_CASE("kill matrix: an edit of a file outdates the results of its tests") {
  const MeasuredCourse measured;
  SECTION("its code") {
    measured.replace(hidden_file, "{\n}", "{ CHECK(true); }");
    CHECK(measured.outdated() == for_all("1a.h01"));
    CheckReport report;
    check_proofs(measured.course, report);
    REQUIRE(report.notes.size() == 1);
    CHECK_THAT(report.notes[0], Catch::Contains("of 1a. Renew it with ./grade prove --stale"));
  }
  SECTION("the error that it expects") {
    measured.replace(compile_file, "{\n}", "{\n// EXPECT: deleted\n}");
    CHECK(measured.outdated() == for_all("1a.02"));
  }
  SECTION("a script that it includes") {
    measured.folder.write("labs/01-ownership/tests/script.txt", "R\"(put)\"");
    measured.replace(public_file, "{\n}", "{\n#include \"../script.txt\"\n}");
    for (const Mutant& mutant : measured.mutants) measured.renew(mutant, {"1a.01"});
    measured.folder.write("labs/01-ownership/tests/script.txt", "R\"(get)\"");
    CHECK(measured.outdated() == for_all("1a.01"));
  }
}

TEST_CASE("kill matrix: a patch outdates its whole row, and a helper all rows of its task") {
  const MeasuredCourse measured;
  measured.replace(patch_file, "-free();", "+leak();");
  CHECK(measured.outdated() == "1a-one: 1a.01 1a.02 1a.h01; ");
  measured.folder.write("labs/01-ownership/tests/1a/helper.cpp", "int helper;\n");
  for (const auto& [mutant, tests] : outdated_tests(measured.course, measured.mutants))
    CHECK(tests.size() == 3);
}

TEST_CASE("kill matrix: a renewal keeps the other files' results, and resumes after a stop") {
  const MeasuredCourse measured;
  const Mutant& first = measured.mutants.front();
  measured.replace(hidden_file, "{\n}", "{ CHECK(true); }");
  measured.renew(first, {"1a.01", "1a.h01"});
  CHECK(measured.row_of(first)["none"].dump() == R"(["1a.01","1a.02","1a.h01"])");
  CHECK(measured.row_of(first)["marks"].size() == 3);
  CHECK(measured.outdated() == "1a-three: 1a.h01; 1a-two: 1a.h01; ");

  measured.replace(compile_file, "{\n}", "{ CHECK(true); }");
  CHECK(outdated_tests(measured.course, {first}).at(first.id).size() == 1);
  for (const Mutant& mutant : measured.mutants) measured.renew(mutant, {"1a.01"});
  CHECK(measured.outdated().empty());
  CHECK(measured.row_of(first)["none"].dump() == R"(["1a.01","1a.h01"])");
  CHECK(measured.row_of(first)["marks"].size() == 2);
  CHECK_FALSE(measured.row_of(first).contains("tests"));
}

// A row is refused if a BUILD shows no error, because then the compiler may have been killed.
TEST_CASE("kill matrix: a BUILD shows the compiler's error, however much is printed before it") {
  const MeasuredCourse measured;
  const auto message_of = [&](const std::string& output) {
    BuildResult built;
    built.programs["1a.01"].output = output;
    const std::vector<const Test*> tests{measured.course.test("1a.01")};
    return run_built(measured.course, Sanitize::none, built, tests).at(0).message;
  };
  const std::string error = "box.hpp:3:1: error: incomplete type\n";
  CHECK(message_of(error) == error);
  CHECK(message_of(std::string(100'000, 'x') + "\n" + error) == error);
  CHECK(message_of("g++: Killed\n") == "g++: Killed\n");
}

TEST_CASE("kill matrix: each of our mutants has a row") {
  const Course course = load_course(PATINA_ROOT);
  nlohmann::json rows = nlohmann::json::object();
  for (const Lab& lab : course.labs) rows.update(read_matrix(matrix_file(course, lab)));
  std::string missing;
  for (const Mutant& mutant : load_mutants(course))
    if (!rows.contains(mutant.id)) missing += " " + mutant.id;
  INFO("./grade prove --stale" + missing);
  CHECK(missing.empty());
}

}  // namespace grader::kill_matrix_test
