// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/base/strong.hpp>
#include <testkit/catch.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

namespace printing {

enum class State : std::uint8_t { live, rolled_back, far = 200 };
enum Flag : std::uint8_t { off, on };
enum Plain { first, second };
using Id = patina::base::Strong<struct IdTag, std::uint8_t>;

struct Nobody {};
struct Lock {
  std::string key;
  State state = State::live;
  std::optional<Id> holder;
};
struct Locks {
  std::vector<Lock> all;
};

template <class T>
struct Outcome {
  using value_type = T;
  [[nodiscard]] bool has_value() const { return is_good; }
  T operator*() const { return T(); }
  [[nodiscard]] Nobody error() const { return {}; }
  bool is_good;
};

// Unusual shapes that a learner may give to a struct. Printing must cope with all of them.
struct WithBase : Lock {
  int more = 0;
};
struct WithArray {
  int numbers[3];  // NOLINT(*-c-arrays)
  int more;
};
struct WithBits {
  unsigned low : 4;
  unsigned high : 4;
};
struct WithReference {
  int first;
  int& second;
};
class Closed {
  [[maybe_unused]] int number_ = 0;
};

template <class T>
std::string text(const T& value) {
  return Catch::Detail::stringify(value);
}

namespace {
struct Local {
  int number = 0;
};
}  // namespace

TEST_CASE("An enumerator prints as its name, and a byte or an id as a number") {
  CHECK(text(State::rolled_back) == "rolled_back");
  CHECK(text(State::far) == "State(200)");
  CHECK(text(static_cast<State>(7)) == "State(7)");
  CHECK(text(on) == "on");
  CHECK(text(second) == "1");
  CHECK(text(std::uint8_t{65}) == "65");
  CHECK(text(std::vector<std::int8_t>{1, -1}) == "{ 1, -1 }");
  CHECK(text('A') == "'A'");
  CHECK(text(Id{1}) == "1");
}

TEST_CASE("An optional, a Result, a variant and a tuple print what they hold") {
  CHECK(text(std::optional<int>()) == "nullopt");
  CHECK(text(std::nullopt) == "nullopt");
  CHECK(text(std::optional(State::live)) == "live");
  CHECK(text(Outcome<int>{true}) == "0");
  CHECK(text(Outcome<void>{true}) == "success");
  CHECK(text(Outcome<int>{false}) == "unexpected(Nobody{})");
  CHECK(text(std::variant<int, Nobody>(Nobody{})) == "Nobody{}");
  CHECK(text(std::tuple(1, State::live, Id{2})) == "(1, live, 2)");
  CHECK(text(std::map<std::string, int>{{"a", 1}}) == R"({ ("a", 1) })");
}

TEST_CASE("A time prints with its unit") {
  using namespace std::chrono;
  CHECK(text(milliseconds(250)).starts_with("250"));
  CHECK(text(milliseconds(250)).ends_with("ms"));
  CHECK(text(time_point<steady_clock, seconds>(seconds(3))).starts_with("3 s"));
}

TEST_CASE("A plain struct prints its fields by name") {
  const Lock lock{"a", State::rolled_back, Id{3}};
  CHECK(text(lock) == R"(Lock{key: "a", state: rolled_back, holder: 3})");
  CHECK(text(Locks{{lock}}) == "Locks{all: { " + text(lock) + " }}");
  CHECK(text(Local{4}) == "Local{number: 4}");
}

TEST_CASE("A check of any other type compiles, and prints what it can") {
  int number = 0;
  CHECK(text(Closed()) == "(a value of type Closed)");
  CHECK(text(WithBase()) == "(a value of type WithBase)");
  CHECK(text(WithReference{1, number}) == "(a value of type WithReference)");
  CHECK(text(WithArray{{1, 2, 3}, 4}) == "WithArray{numbers: { 1, 2, 3 }, more: 4}");
  CHECK(text(WithBits{1, 2}) == "WithBits{1, 2}");
}

}  // namespace printing
