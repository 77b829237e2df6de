// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/starters/starter_files.hpp>
#include <grader/engine/handout/merge.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

namespace grader::contracts_test {
namespace {

const std::string old_starter = R"(// Task 1a: a stack.
#pragma once

#include <vector>

// Helpers of your own go here.

class Stack {
 public:
  // Puts the value on top.
  // REQUIRES: there is room for it.
  void push(int value) {
    not_implemented("1a", "push");
  }

  // The value on top.
  int& top() {
    not_implemented("1a", "top");
  }
  const int& top() const {
    not_implemented("1a", "const top");
  }

 private:
  std::vector<int> values_;  // the top is last
};
)";

std::string with(std::string text, const std::string& old, const std::string& instead) {
  const std::size_t at = text.find(old);
  REQUIRE(at != std::string::npos);
  return text.replace(at, old.size(), instead);
}

std::string solved(const std::string& starter) {
  return with(starter, R"(not_implemented("1a", "push");)",
              "if (value != '}') {\n      values_.push_back(value);  // mine\n    }");
}

std::string renewed(const std::string& text) {
  return with(text, "there is room for it.", "size() < 100.\n  // ENSURES: top() == value.");
}

MergedSource merge(const std::string& mine, const std::vector<std::string>& older,
                   const std::string& newer) {
  load_catalogue(PATINA_ROOT);
  const TempFolder scratch;
  MergedSource merged = merge_starter(scratch.path(), mine, older, newer);
  CHECK(merge_starter(scratch.path(), merged.text, older, newer).text == merged.text);
  return merged;
}

// The course replaces `old` by `instead` in the starter. Checks that the merge makes the same
// replacement in the learner's file `mine`.
void check_follows(const std::string& mine, const std::string& old, const std::string& instead) {
  const MergedSource merged = merge(mine, {old_starter}, with(old_starter, old, instead));
  CHECK(merged.text == with(mine, old, instead));
  CHECK(merged.is_complete);
}

// Appends a word to each comment line outside the BEGIN SOLUTION and END SOLUTION markers.
std::string reworded(const std::string& solution) {
  std::string text;
  bool is_inside = false;
  for (const std::string& line : lines_of(solution)) {
    is_inside = is_inside || has(line, "BEGIN SOLUTION");
    const std::size_t at = line.find_first_not_of(' ');
    const bool is_comment = at != std::string::npos && line.compare(at, 3, "// ") == 0;
    text += line + (is_comment && !is_inside ? " anew\n" : "\n");
    is_inside = is_inside && !has(line, "END SOLUTION");
  }
  return text;
}

std::string without_markers(const std::string& solution) {
  std::string text;
  for (const std::string& line : lines_of(solution))
    if (!has(line, " SOLUTION") && !has(line, "// STUB:")) text += line + "\n";
  return text;
}

}  // namespace

TEST_CASE("contracts: changed, new and removed comments reach a solved file") {
  const std::string mine = solved(old_starter);
  check_follows(mine, "there is room for it.", "size() < 100.\n  // ENSURES: top() == value.");
  check_follows(mine, "  // REQUIRES: there is room for it.\n", "");
  check_follows(mine, "  // The value on top.\n", "");
  check_follows(mine, "  const int& top", "  // The same, to read.\n  const int& top");
  check_follows(mine, "a stack.", "a bounded stack.");
  check_follows(mine, "own go here.", "own go below.");
  check_follows(mine, "the top is last", "the bottom is first");
}

TEST_CASE("contracts: a reworded stub replaces the old one, and is no news for a solved function") {
  check_follows(solved(old_starter), R"("const top")", R"("read the top")");
  const std::string newer = with(old_starter, R"("push")", R"("put it on top")");
  const MergedSource merged = merge(solved(old_starter), {old_starter}, newer);
  CHECK(merged.text == solved(old_starter));
  CHECK(merged.is_complete);
}

TEST_CASE("contracts: a comment is found above a changed signature, a new overload or a helper") {
  for (const std::string head :
       {"void push(const int number) noexcept {", "void put(int value) {",
        "void push(long) {}\n  void push(int value) {", "int room_ = 0;\n  void push(int value) {",
        "void push(int value) { f(("}) {
    INFO(head);
    check_follows(with(solved(old_starter), "void push(int value) {", head), "on top.\n  // R",
                  "above all others.\n  // R");
  }
}

TEST_CASE("contracts: a file keeps its CRLF, its byte order mark and its layout") {
  const auto windows = [](const std::string& text) {
    std::string result = "\xEF\xBB\xBF";
    for (const std::string& line : lines_of(text)) result += line + "\r\n";
    return result;
  };
  const std::string mine = solved(old_starter);
  CHECK(merge(windows(mine), {old_starter}, renewed(old_starter)).text == windows(renewed(mine)));
  const std::string old =
      "  // Puts the value on top.\n  // REQUIRES: there is room for it.\n  void push(int value) {";
  const std::string head = "\tvoid\n\tpush( int value )\n\t{";
  const std::string wrapped = "\t// Puts the value on top. REQUIRES: there is\n\t// room for it.\n";
  CHECK(merge(with(mine, old, wrapped + head), {old_starter}, renewed(old_starter)).text ==
        with(mine, old,
             "\t// Puts the value on top.\n\t// REQUIRES: size() < 100.\n"
             "\t// ENSURES: top() == value.\n" +
                 head));
}

TEST_CASE("contracts: a learner's own lines of a comment stay") {
  const std::string noted = with(with(solved(old_starter), "  // Puts", "  // Done!\n  // Puts"),
                                 "  void push", "  // value\n  void push");
  CHECK(merge(noted, {old_starter}, renewed(old_starter)).text == renewed(noted));
  const std::string edited = with(solved(old_starter), "room for it.", "room (why?) for it.");
  CHECK(has(merge(edited, {old_starter}, renewed(old_starter)).text,
            "top() == value.\n  // From your version of this comment:\n"
            "  // REQUIRES: there is room (why?) for it.\n  void push"));
  check_follows(edited, "a stack.", "a bounded stack.");
}

TEST_CASE("contracts: a note behind a contract's last word stays, and the old line goes") {
  const std::string noted = with(solved(old_starter), "room for it.", "room for it.  <-- mind");
  CHECK(has(merge(noted, {old_starter}, renewed(old_starter)).text,
            "top() == value.\n  // <-- mind\n  void push"));
}

TEST_CASE("contracts: an old contract with a learner's line in its middle is repaired") {
  const std::string newer = with(old_starter, "on top.\n", "on top.\n  // It never throws.\n");
  const std::string noted = with(solved(old_starter), "  // REQ", "  // my note\n  // REQ");
  const std::string text = merge(noted, {newer, old_starter}, newer).text;
  CHECK(has(text, "on top.\n  // It never throws.\n  // REQUIRES: there is room for it.\n"));
  CHECK(has(text, "  // my note\n"));
}

TEST_CASE("contracts: text that is older than the base is repaired") {
  const std::string newer = renewed(old_starter);
  const std::string mine = solved(old_starter);
  CHECK(merge(mine, {newer, old_starter}, newer).text == renewed(mine));
  const std::string half = with(mine, "  void push", "  // ENSURES: top() == value.\n  void push");
  CHECK(merge(half, {newer, old_starter}, newer).text == renewed(mine));
  CHECK(merge(half, {newer, old_starter}, newer).is_complete);
  const std::string more = with(newer, " private:", "  // Empties it.\n  void clear();\n private:");
  CHECK_FALSE(merge(mine, {more, old_starter}, more).is_complete);  // it lacks a function
}

TEST_CASE("contracts: code that the course adds comes, and no code is taken away") {
  const std::string mine = solved(old_starter);
  check_follows(mine, "#include <vector>\n", "#include <string>\n#include <vector>\n");
  const std::string pop = "  // Takes the top away.\n  void pop() {}\n\n private:";
  check_follows(mine, " private:", pop);
  const std::string has_pop =
      with(mine, " public:\n", " public:\n  // Takes the top away.\n  void pop() {}\n\n");
  for (const auto& [text, newer] : {std::pair(has_pop, with(old_starter, " private:", pop)),
                                    std::pair(mine, with(old_starter, "values_", "items_"))}) {
    const MergedSource merged = merge(text, {old_starter}, renewed(newer));
    CHECK(merged.text == renewed(text));
    CHECK_FALSE(merged.is_complete);
  }
  CHECK(merge(mine, {old_starter}, with(old_starter, "\"push\"", "\"put it\"")).is_complete);
}

TEST_CASE("contracts: a file that is cut off anywhere keeps its code") {
  load_catalogue(PATINA_ROOT);
  const std::string mine =
      "/* a\n// b */ auto s = R\"x(\n// The value on top.\n)x\"; int n = 1'000;\n#define A \\\n "
      "{\n" +
      solved(old_starter);
  const Outline newer = outline_of(renewed(old_starter));
  for (std::size_t size = 0; size <= mine.size(); ++size) {
    const std::string cut = mine.substr(0, size);
    const MergedSource merged = with_contracts(cut, {outline_of(old_starter)}, newer);
    REQUIRE(outline_of(merged.text).tokens == outline_of(cut).tokens);
  }
  CHECK(merge(mine, {old_starter}, renewed(old_starter)).text == renewed(mine));
  CHECK_FALSE(merge("my own work\n", {old_starter}, renewed(old_starter)).is_complete);
}

TEST_CASE("contracts: every comment of the course finds its place in the solved file") {
  load_catalogue(PATINA_ROOT);
  const Course course = load_course(PATINA_ROOT);
  for (const Lab& lab : course.labs) {
    for (const Starter& starter : derive_starters(course.root, lab)) {
      INFO(starter.path);
      const std::string solution = read_text(course.root / starter.solution);
      const std::string newer = reworded(solution);
      const MergedSource merged =
          with_contracts(without_markers(solution), {outline_of(starter.text)},
                         outline_of(strip(newer, starter.solution).text));
      CHECK(first_difference(merged.text, without_markers(newer)) == 0);
    }
  }
}

}  // namespace grader::contracts_test
