// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of the receipt: the part of a report that says which files the grader took from a
// submission, and which files are missing.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/receipt.hpp>
#include <grader/tests/support/sample_run.hpp>

#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

using namespace grader;
using namespace grader::tests;

namespace {

RunResult handed_in(RunResult run) {
  load_catalogue(PATINA_ROOT);
  run.mode = "judge";
  run.receipt.taken = {{"labs/01-ownership/src/patina/box.hpp", "\xd7\x1b[2J/box-1.hpp"}};
  run.receipt.missing = {"labs/01-ownership/src/patina/absent.hpp"};
  return run;
}

}  // namespace

TEST_CASE("receipt: every format says which file was taken for which, and which is missing") {
  for (const Format format : {Format::text, Format::json, Format::junit, Format::gradescope,
                              Format::exercism, Format::github, Format::autolab}) {
    for (const RunResult& run : {handed_in(passing_run()), handed_in(failing_run())}) {
      const std::string report = write_report(format, run, sample_course(), {});
      INFO(report);
      CHECK(is_valid_utf8(report));
      CHECK_FALSE(has(report, "\x1b"));
      for (const char* part : {"box-1.hpp", "patina/box.hpp", "absent.hpp"})
        CHECK(has(report, part));
    }
  }
}

TEST_CASE("receipt: docs/grader.md documents every field of the JSON's submission") {
  const std::string page = read_text(std::filesystem::path(PATINA_ROOT) / "docs/grader.md");
  const auto json = nlohmann::json::parse(json_report(handed_in(passing_run())));
  for (const auto& [field, value] : json.at("submission").items())
    CHECK(has(page, "| `submission." + field + "` |"));
}

TEST_CASE("receipt: a doubt needs a human only where it has cost points") {
  RunResult run = handed_in(passing_run());
  run.receipt.doubted = {"1a"};
  CHECK(attention_of(run).empty());
  Verdict& verdict = run.labs[0].tasks[0].tests[0].verdict;
  verdict = Verdict::wrong;
  CHECK(attention_of(run) == "ambiguous");
  verdict = Verdict::build;
  CHECK(attention_of(run) == "does-not-build");
  verdict = Verdict::refused;
  CHECK(attention_of(run) == "refused");
}
