// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of the reduced sources that a preview of ./grade watch compiles to save time: a test file
// with only one of its tests, and a learner's header split into declarations and bodies.
#include <grader/course/text.hpp>
#include <grader/engine/build/short_cuts.hpp>

#include <catch2/catch.hpp>

#include <algorithm>

namespace grader::short_cuts_test {
namespace {

std::string rules_with(const std::string& body, const std::string& more = "") {
  return "#pragma once\n#include <vector>\nnamespace patina {\ninline constexpr int limit{3};\n"
         "// A rule.\n[[nodiscard]] inline bool rule(State&& state,  // whose\n  int n = 1) {\n" +
         body + "}\ninline void State::clear() { count = 0; }\n" + more + "}\n";
}

}  // namespace

TEST_CASE("A preview keeps one test of a file, at its line, whatever the others hold") {
  const std::string text =
      "namespace {\nint helper() { return 1; }\n}\n"
      "TEST_CASE(\"1a.01 One\", \"[1a.01]\") {\n  say(\"}\", '{', R\"(\n})\");  // }\n}\n"
      "TEST_CASE(\"1a.02 Two\",\n  \"[1a.02]\") { two(); }\n"
      "TEST_CASE(\"1a.021 Three\", \"[1a.021]\") { three(); }\n";
  const std::vector<std::string> lines = lines_of(with_only_tests(text, {"1a.02"}));
  CHECK(lines == std::vector<std::string>{"namespace {", "inline int helper() { return 1; }", "}",
                                          "", "", "", "", "TEST_CASE(\"1a.02 Two\",",
                                          "  \"[1a.02]\") { two(); }", ""});
}

TEST_CASE("The declarations of a split header stay the same when a body is edited") {
  const auto before = split_header(rules_with("return true;\n"), "/src/rules.hpp");
  const auto after = split_header(rules_with("// Why.\nif (n) {}\nreturn {};\n"), "/src/rules.hpp");
  REQUIRE((before && after));
  CHECK(before->declarations == after->declarations);
  CHECK(has(after->declarations, "[[nodiscard]] inline bool rule(State&& state, int n = 1);\n"));
  CHECK(has(after->declarations, "limit{3};"));
  CHECK_FALSE(has(after->declarations, "clear"));
  const std::vector<std::string> lines = lines_of(after->definitions);
  const auto first = std::ranges::find(lines, "#line 1 \"/src/rules.hpp\"");
  CHECK(std::ranges::find(lines, "return {};") - first == 10);
}

TEST_CASE("A header that was saved on Windows has the same declarations") {
  const std::string text = rules_with("return true;\n");
  std::string saved = "\xef\xbb\xbf";
  for (const std::string& line : lines_of(text)) saved += line + "\r\n";
  const auto split = split_header(saved, "/src/rules.hpp");
  REQUIRE(split.has_value());
  CHECK(split->declarations == split_header(text, "/src/rules.hpp")->declarations);
}

TEST_CASE("A header is not split if any of its code would lose its line or its meaning") {
  const std::string more = GENERATE(
      "struct Log { int size() const { return 0; } };\n",
      "template <class T> inline void f(T) {}\n", "inline auto count() { return 1; }\n",
      "constexpr int twice(int n) { return 2 * n; }\n", "void helper() {}\n", "#define LIMIT 3\n",
      "#include \"mine.hpp\"\n", "inline const auto less = [](int n) { return n - 1; };\n",
      "inline void open() { { {\n");
  CHECK_FALSE(split_header(rules_with("return true;\n", more), "/src/rules.hpp").has_value());
}

TEST_CASE("A header that is cut off anywhere is read without harm") {
  const std::string text = rules_with("return \"(\" == R\"({)\"; /* [ */\n");
  for (std::size_t size = 0; size <= text.size(); ++size) {
    const std::string part = text.substr(0, size);
    split_header(part, "/src/rules.hpp");
    CHECK(std::ranges::count(with_only_tests(part, {"1a.01"}), '\n') ==
          std::ranges::count(part, '\n'));
  }
}

}  // namespace grader::short_cuts_test
