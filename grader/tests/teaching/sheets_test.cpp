// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Cells and sheets are read as people and their spreadsheets save them.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/sheets.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

using namespace grader;

namespace {

const std::string sheet_headings =
    "learner,id,why.md (of 10),decision,adjust,score (of 40),remark,note,upload (decisions-1)\n";

Sheets one_sheet(const std::string& text) { return {{"decisions-1.csv", read_csv(text)}}; }

// Ada has the upload "ua", and Zoë has "uz".
SheetEntries entries_in_sheet(const std::string& text) {
  load_catalogue(PATINA_ROOT);
  Term term{{Hundredths::of(30), {{"why.md", Hundredths::of(10)}}}, {}, {}};
  term.learners["a"] = {"a", "Ada", "00101", "canvas", true, "", ""};
  term.learners["z"] = {"z", "Zoë", "123456789012", "canvas", true, "", ""};
  for (const auto& [key, learner] : term.learners)
    term.uploads[key].emplace_back().stamp = "u" + key;
  return read_entries(term, one_sheet(text));
}

// Returns the cells that count, as "ua score=7;".
std::string cells_in_sheet(const std::string& text) {
  std::string cells;
  for (const FilledCell& cell : entries_in_sheet(text).cells)
    cells += cell.subject + " " + cell.column + "=" + cell.text + ";";
  return cells;
}

std::string refusal_of_sheet(const std::string& text) {
  try {
    entries_in_sheet(text);
  } catch (const UsageError& error) {
    return error.what();
  }
  return "";
}

}  // namespace

TEST_CASE("a number is read in every spelling that a spreadsheet saves", "[class]") {
  const std::map<std::string, std::string> spellings = {
      {"12", "12"},      {" 12,50 ", "12.5"}, {".5", "0.5"},   {"7.", "7"},
      {"+3", "3"},       {"'8", "8"},         {"−2", "-2"},    {"１２。５", "12.5"},
      {"0.005", "0.01"}, {"-0.005", "-0.01"}, {"9.999", "10"}, {"7.333333333", "7.33"},
      {"4\u00A0", "4"},  {"-0", "0"}};
  for (const auto& [cell, number] : spellings) {
    INFO(cell);
    CHECK(text_or_blank(hundredths_in(cell)) == number);
  }
}

TEST_CASE("a cell that only resembles a number is none", "[class]") {
  for (const char* cell : {"", "-", ".", "8/10", "1.2.3", "1,000.5", "1e3", "8 or 9", "--1", "5%",
                           "=4+4", "#REF!", "08-Oct", "99999999999999999999"}) {
    INFO(cell);
    CHECK_FALSE(hundredths_in(cell).has_value());
  }
}

TEST_CASE("an adjustment adds points, or a percentage that is rounded half up", "[class]") {
  const auto adjusted = [](const char* sum, const char* cell) {
    return adjustment_in(cell).value().applied_to(hundredths_in(sum).value()).text();
  };
  CHECK(adjusted("36", "-3") == "33");
  CHECK(adjusted("36", "+1,5") == "37.5");
  CHECK(adjusted("36", "-10%") == "32.4");
  CHECK(adjusted("36", "-10,00 %") == "32.4");
  CHECK(adjusted("36", "－１０％") == "32.4");
  CHECK(adjusted("0.05", "-10%") == "0.05");
  CHECK(adjusted("36", "-100%") == "0");
  CHECK_FALSE(adjustment_in("%").has_value());
  CHECK_FALSE(adjustment_in("-10% late").has_value());
}

TEST_CASE("a sheet is read whatever the order and the case of its headings", "[class]") {
  CHECK(cells_in_sheet("Upload (Decisions-1), Decision ,WHY.MD (of 10.00)\nUA,Accept,\"7,5\"\n") ==
        "ua decision=accept;ua why.md=7.5;");
}

TEST_CASE("a row counts after a spreadsheet has spoiled its name or its id", "[class]") {
  CHECK(cells_in_sheet(sheet_headings + "Ada,101,8,,,,,,ua\nZo?,1.23457E+11,,,,7,,,uz\n") ==
        "ua why.md=8;uz score=7;");
}

TEST_CASE("a total and an added column are named as unread, and a note is not", "[class]") {
  const SheetEntries entries = entries_in_sheet(
      "learner,why.md (of 10),bonus,note,upload (decisions-1)\nAda,8,2,Ask her,ua\nTotal,8,,,\n");
  CHECK(entries.cells.size() == 1);
  REQUIRE(entries.unread.size() == 2);
  CHECK(has(entries.unread[0], "decisions-1.csv, row 3"));
  CHECK(has(entries.unread[1], "bonus"));
}

TEST_CASE("a cell that cannot be read stops the run, which names its row", "[class]") {
  for (const char* cells :
       {"10.01,,,", "-1,,,", "good,,,", ",keep,,", ",,late,", ",,-41,", ",,-101%,", ",,,40.5"}) {
    INFO(cells);
    CHECK(has(refusal_of_sheet(sheet_headings + "Ada,101," + cells + ",,,ua\n"),
              "decisions-1.csv, row 2"));
  }
}

TEST_CASE("a row drops a test, or accepts a task, if the assignment has it", "[class]") {
  const CourseFixture fixture;
  const Course course = fixture.load();
  const auto rulings = [&](const std::string& rows) {
    return test_rulings(one_sheet("id,decision,upload (decisions-1)\n" + rows), course.labs[0]);
  };
  CHECK(rulings("1A.02,Drop,\n").dropped.contains("1a.02"));
  CHECK(rulings("1a,accept,\n").accepted.contains("1a"));
  CHECK_THROWS_AS(rulings("1a.09,drop,\n"), UsageError);
  CHECK_THROWS_AS(rulings("2b,accept,\n"), UsageError);
  CHECK_THROWS_AS(rulings("1a.01,drop,\n1a.02,drop,\n1a.h01,drop,\n"), UsageError);
}
