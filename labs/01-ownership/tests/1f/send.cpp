// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1f: what is Send and what is Sync, asked as questions that the compiler answers.
#include <testkit/catch.hpp>
#include <testkit/rule.hpp>

#include <patina/base/forward.hpp>
#include <patina/send.hpp>

#include <array>
#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

using namespace patina;
using testkit::step;
using testkit::step_about;

// Rc and its kind are named with the type of their counter.
using Number = std::uint32_t;
using Flag = std::int32_t;

enum class Colour { red, green };

TEST_CASE("1f.01 Numbers, enumerations and their like are Send and Sync", "[1f.01]") {
  step("ask about numbers, an enumeration, nullptr_t, void and monostate");
  CHECK(Send<int>);
  CHECK(Sync<double>);
  CHECK(Send<bool>);
  CHECK(Send<Colour>);
  CHECK(Sync<Colour>);
  CHECK(Send<std::nullptr_t>);
  CHECK(Send<void>);
  CHECK(Send<const int>);
  CHECK(Sync<std::monostate>);
}

struct Point {
  int x;
  int y;
};
struct Empty {};
struct Session {
  int number;
  std::shared_ptr<int> shared;
};

TEST_CASE("1f.02 A class that has not opted in is neither Send nor Sync, whatever its members are",
          "[1f.02]") {
  step("ask about plain structs, an empty class and a closure, none of which opted in");
  CHECK_FALSE(Send<Point>);
  CHECK_FALSE(Sync<Point>);
  CHECK_FALSE(Send<Session>);
  CHECK_FALSE(Send<Empty>);
  const auto closure = [] {};
  CHECK_FALSE(Send<decltype(closure)>);
  CHECK_FALSE(Send<std::vector<Point>>);
}

TEST_CASE(
    "1f.03 Pointers, references and views are neither Send nor Sync: their target may be gone",
    "[1f.03]") {
  step("ask about pointers and references");
  CHECK_FALSE(Send<int*>);
  CHECK_FALSE(Sync<const int*>);
  CHECK_FALSE(Send<const char*>);
  CHECK_FALSE(Send<int&>);
  CHECK_FALSE(Send<const int&>);
  step("ask about views, and a container of pointers");
  CHECK_FALSE(Send<std::string_view>);
  CHECK_FALSE(Sync<std::span<const int>>);
  CHECK_FALSE(Send<std::reference_wrapper<int>>);
  CHECK_FALSE(Send<std::vector<int*>>);
}

TEST_CASE(
    "1f.04 A container, or another type that owns its parts, is Send or Sync if its parts are",
    "[1f.04]") {
  step("ask about types whose parts are all Send and Sync");
  CHECK(Send<std::string>);
  CHECK(Sync<std::string>);
  CHECK(Send<std::vector<std::optional<std::string>>>);
  CHECK(Sync<std::pair<int, std::array<std::string, 3>>>);
  CHECK(Send<std::tuple<>>);
  CHECK(Send<int[4]>);
  CHECK(Sync<std::unique_ptr<std::string>>);
  CHECK(Send<std::variant<std::monostate, int, std::string>>);
  step("ask about types with one part that is not Send");
  CHECK_FALSE(Send<std::tuple<int, std::string_view>>);
  CHECK_FALSE(Send<std::variant<int, int*>>);
}

TEST_CASE(
    "1f.05 A Box or a Result is Send or Sync if its parts are; an Rc, a guard or a Borrow never is",
    "[1f.05]") {
  step("ask about Box and Result");
  CHECK(Send<Box<std::string>>);
  CHECK(Sync<Box<int>>);
  CHECK(Send<Result<void, std::string>>);
  CHECK_FALSE(Send<Box<int*>>);
  step_about("send.no-borrow", "ask about Rc, Weak, the guards, Owner and Borrow");
  CHECK_FALSE(Send<Rc<int, Number>>);
  CHECK_FALSE(Sync<Rc<const int, Number>>);
  CHECK_FALSE(Send<Weak<int, Number>>);
  CHECK_FALSE(Send<Ref<const int, Flag>>);
  CHECK_FALSE(Sync<RefMut<int, Flag>>);
  CHECK_FALSE(Send<Owner<int>>);
  CHECK_FALSE(Send<Borrow<int>>);
  CHECK_FALSE(Send<Result<Box<int>, Rc<int, Number>>>);
}

TEST_CASE("1f.06 A Cell or RefCell may move to one other thread, but two may never share it",
          "[1f.06]") {
  step("ask about a Cell and a RefCell");
  CHECK(Send<Cell<int>>);
  CHECK_FALSE(Sync<Cell<int>>);
  CHECK(Send<RefCell<std::string, Flag>>);
  CHECK_FALSE(Sync<RefCell<std::string, Flag>>);
  CHECK_FALSE(Send<Cell<int*>>);
  step("ask about a vector of cells");
  CHECK(Send<std::vector<Cell<int>>>);
  CHECK_FALSE(Sync<std::vector<Cell<int>>>);
}

TEST_CASE("1f.07 A shared_ptr is Send only if its value is const, Send and Sync", "[1f.07]") {
  step("ask about a shared_ptr to a const value, to a value that is not const, and to a Cell");
  CHECK(Send<std::shared_ptr<const std::string>>);
  CHECK(Sync<std::shared_ptr<const int>>);
  CHECK_FALSE(Send<std::shared_ptr<int>>);
  CHECK_FALSE(Send<std::shared_ptr<const Cell<int>>>);
  CHECK_FALSE(Sync<std::shared_ptr<const Cell<int>>>);
  step_about("send.cell-holds-send", "ask about atomics");
  CHECK(Send<std::shared_ptr<const std::atomic<int>>>);
  CHECK(Send<std::atomic<int>>);
  CHECK_FALSE(Send<std::atomic<int*>>);
}

// As a guard of a lock is: two threads may look at it, and only its own may destroy it.
struct Guarding {
  PATINA_UNSAFE_SYNC(Guarding, true);
};

TEST_CASE(
    "1f.23 A type that is not Send is not shared either: any thread may be the one that destroys "
    "it",
    "[1f.23]") {
  step("ask about a shared_ptr to a const value that is Sync, but not Send");
  CHECK(Sync<Guarding>);
  CHECK_FALSE(Send<Guarding>);
  CHECK_FALSE(Send<std::shared_ptr<const Guarding>>);
  CHECK_FALSE(Sync<std::shared_ptr<const Guarding>>);
}
