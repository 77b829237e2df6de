// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of mutant schemata, which compile many mutants into one program: which patches can share
// such a build, and that a process runs only the selected mutant.
#include <grader/engine/os/os.hpp>
#include <grader/engine/prove/schema.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

namespace grader::schema_test {
namespace {

constexpr const char* original = R"(#pragma once
namespace n {
constexpr int limit() { return 1; }
enum class Kind : int { one = 2, two };
inline const auto closure = [](int a) { return a + 3; };
template <class T, class U = int>
class Box {
 public:
  explicit Box(T value) : first_{value}, second_(4) { second_ += 10; }
  bool operator<(const Box& other) const { return first_ < other.first_; }
  Box& operator=(int value) { first_ = value * 5; return *this; }
  auto sum() const noexcept -> int {
    const char* text = "}{";  // }
    return first_ + second_ + (text[0] == '}' ? 0 : 6);
  }

 private:
  T first_{7};
  U second_;
};
inline int answer() { return Box<int>(20).sum(); }
}  // namespace n
)";

std::string changed(const std::string& from, const std::string& to, std::string text = original) {
  const std::size_t at = text.find(from);
  REQUIRE(at != std::string::npos);
  return text.replace(at, from.size(), to);
}

TEST_CASE("schema: a change in the body of a function fits") {
  CHECK(fits_schema(original, changed("+= 10", "+= 11")));
  CHECK(fits_schema(original, changed("first_ < other", "first_ <= other")));
  CHECK(fits_schema(original, changed("* 5", "* 6")));
  CHECK(fits_schema(original, changed("? 0 : 6", "? 1 : 6")));
  CHECK(fits_schema(original, changed("// namespace n", "")));
}

TEST_CASE("schema: what the compiler sees outside a run needs a build of its own") {
  CHECK_FALSE(fits_schema(original, changed("return 1;", "return 2;")));
  CHECK_FALSE(fits_schema(original, changed("one = 2", "one = 1")));
  CHECK_FALSE(fits_schema(original, changed("a + 3", "a + 4")));
  CHECK_FALSE(fits_schema(original, changed("first_{value}", "first_{0}")));
  CHECK_FALSE(fits_schema(original, changed("second_(4)", "second_(5)")));
  CHECK_FALSE(fits_schema(original, changed("first_{7}", "first_{8}")));
  CHECK_FALSE(fits_schema(original, changed(" noexcept", "")));
  CHECK_FALSE(fits_schema(original, changed("U second_;", "U second_, third_;")));
  CHECK_FALSE(fits_schema(original, changed("#pragma once", "#pragma once\n#include <map>")));
  CHECK_FALSE(fits_schema(original, changed("return Box", "co_return Box")));
  CHECK_FALSE(fits_schema(original, changed("+= 10; }", "+= 10;")));
}

TEST_CASE("schema: a process runs the selected mutant, in all of its functions, and no other") {
  const TempFolder folder;
  const std::string twice = changed("(20)", "(30)", changed("+= 10", "+= 12"));
  folder.write("box.hpp", schema_of(original, {{1, changed("+= 10", "+= 11")},
                                               {2, twice},
                                               {3, changed("? 0 : 6", "? 5 : 6")}}));
  folder.write("main.cpp", "#include \"box.hpp\"\nint main() { return n::answer(); }\n");
  const os::Completed built =
      os::run_process({{"c++", "-std=c++20", "main.cpp", "-o", "main"}, folder.path(), {}, {}});
  INFO(built.output);
  REQUIRE(built.status == 0);
  const auto answer = [&](const std::vector<std::string>& environment) {
    return os::run_process({{(folder / "main").string()}, {}, environment, {}}).status;
  };
  CHECK(answer({}) == 34);
  CHECK(answer({selecting(1)}) == 35);
  CHECK(answer({selecting(2)}) == 46);
  CHECK(answer({selecting(3)}) == 39);
}

}  // namespace
}  // namespace grader::schema_test
