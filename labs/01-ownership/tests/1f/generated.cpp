// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1f: checks the table in send.hpp. Each way to build a type from a type T, such as T* or
// std::vector<T>, is combined with each kind of T.
#include <testkit/catch.hpp>
#include <testkit/operation_table.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>

#include <patina/base/forward.hpp>
#include <patina/send.hpp>

#include <array>
#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

using namespace patina;

struct Traits {
  bool send;
  bool sync;

  std::string text() const {
    if (send) return sync ? "both" : "Send only";
    return sync ? "Sync only" : "neither";
  }
};
template <class T>
constexpr Traits kOf{Send<T>, Sync<T>};

// The model of one row of the table: given whether T is Send and Sync, it says whether the type
// built from T is Send and Sync.
struct Row {
  const char* rule;
  Traits (*of_whole)(Traits part);
};
constexpr Row kAlways{"send.own-it", [](Traits) { return Traits{true, true}; }};
constexpr Row kBorrows{"send.no-borrow", [](Traits) { return Traits{false, false}; }};
constexpr Row kUnlisted{"send.no-guess", kBorrows.of_whole};
constexpr Row kAsPart{"send.as-its-parts", [](Traits part) { return part; }};
constexpr Row kCell{"send.cell-not-shared", [](Traits part) { return Traits{part.send, false}; }};
constexpr Row kAtomic{"send.cell-holds-send", [](Traits part) {
                        return Traits{part.send, part.send};
                      }};
constexpr Row kShared{"send.shared-needs-both", [](Traits part) {
                        const bool is_both = part.send && part.sync;
                        return Traits{is_both, is_both};
                      }};
constexpr Row kNeverShared{kShared.rule, kBorrows.of_whole};
constexpr Row kDerives{"send.opt-in", kAsPart.of_whole};
constexpr Row kVouches{"send.on-its-word", kAtomic.of_whole};

template <class T>
struct Derives {
  int first;
  T last;
  PATINA_DERIVE_SEND_IF(Derives, first, last);
  PATINA_DERIVE_SYNC_IF(Derives, first, last);
};
template <class T>
struct Locked {
  T* value;
  PATINA_UNSAFE_SEND(Locked, Send<T>);
  PATINA_UNSAFE_SYNC(Locked, Send<T>);
};
template <class T>
struct Silent {
  T member;
};
template <class Base>
struct Heir : Base {};

struct Whole {
  const char* name;
  const Row* row;
  Traits answer;
};
template <class T>
constexpr Whole kWholes[] = {
    {"T", &kAsPart, kOf<T>},
    {"const volatile T", &kAsPart, kOf<const volatile T>},
    {"T*", &kBorrows, kOf<T*>},
    {"const T&", &kBorrows, kOf<const T&>},
    {"T&&", &kBorrows, kOf<T&&>},
    {"T (*)(T)", &kAlways, kOf<T (*)(T)>},
    {"T Class::*", &kAlways, kOf<T Traits::*>},
    {"const T[]", &kAsPart, kOf<const T[]>},
    {"T[2][3]", &kAsPart, kOf<T[2][3]>},
    {"std::array<T, 1>", &kAsPart, kOf<std::array<T, 1>>},
    {"std::pair<const T, T>", &kAsPart, kOf<std::pair<const T, T>>},
    {"std::tuple<T, int>", &kAsPart, kOf<std::tuple<T, int>>},
    {"std::tuple<int, int, int, T>", &kAsPart, kOf<std::tuple<int, int, int, T>>},
    {"std::variant<T>", &kAsPart, kOf<std::variant<T>>},
    {"std::variant<T, int>", &kAsPart, kOf<std::variant<T, int>>},
    {"std::variant<char, int, long, T>", &kAsPart, kOf<std::variant<char, int, long, T>>},
    {"std::optional<const T>", &kAsPart, kOf<std::optional<const T>>},
    {"std::vector<T>", &kAsPart, kOf<std::vector<T>>},
    {"std::unique_ptr<const T>", &kAsPart, kOf<std::unique_ptr<const T>>},
    {"Box<const T>", &kAsPart, kOf<Box<const T>>},
    {"Result<T, int>", &kAsPart, kOf<Result<T, int>>},
    {"Result<void, T>", &kAsPart, kOf<Result<void, T>>},
    {"Cell<T>", &kCell, kOf<Cell<T>>},
    {"RefCell<const T>", &kCell, kOf<RefCell<const T, int>>},
    {"Cell<Box<T>>", &kCell, kOf<Cell<Box<T>>>},
    {"Box<const Cell<T>>", &kCell, kOf<Box<const Cell<T>>>},
    {"std::atomic<T>", &kAtomic, kOf<std::atomic<T>>},
    {"std::atomic<std::shared_ptr<const T>>", &kShared, kOf<std::atomic<std::shared_ptr<const T>>>},
    {"std::shared_ptr<const T>", &kShared, kOf<std::shared_ptr<const T>>},
    {"std::weak_ptr<const T>", &kShared, kOf<std::weak_ptr<const T>>},
    {"std::weak_ptr<const std::atomic<T>>", &kAtomic, kOf<std::weak_ptr<const std::atomic<T>>>},
    {"std::shared_ptr<const Cell<T>>", &kNeverShared, kOf<std::shared_ptr<const Cell<T>>>},
    {"const std::shared_ptr<T>", &kNeverShared, kOf<const std::shared_ptr<T>>},
    {"std::weak_ptr<T>", &kNeverShared, kOf<std::weak_ptr<T>>},
    {"Rc<const T>", &kBorrows, kOf<Rc<const T, unsigned>>},
    {"Weak<T>", &kBorrows, kOf<Weak<T, unsigned>>},
    {"Ref<T>", &kBorrows, kOf<Ref<T, int>>},
    {"RefMut<T>", &kBorrows, kOf<RefMut<T, int>>},
    {"Owner<T>", &kBorrows, kOf<Owner<T>>},
    {"Borrow<const T>", &kBorrows, kOf<Borrow<const T>>},
    {"a class with a T and both _IF macros", &kDerives, kOf<Derives<T>>},
    {"a class that vouches for both where T is Send", &kVouches, kOf<Locked<T>>},
    {"a class with a T and no macro", &kUnlisted, kOf<Silent<T>>},
    {"a class derived from one with both _IF macros", &kUnlisted, kOf<Heir<Derives<T>>>}};

enum class Colour { red };
struct OnlySend {
  PATINA_DERIVE_SEND(OnlySend);
};
struct OnlySync {
  PATINA_DERIVE_SYNC(OnlySync);
};
struct Both {
  PATINA_DERIVE_SEND(Both);
  PATINA_DERIVE_SYNC(Both);
};
struct Empty {};

struct Part {
  const char* name;
  Traits traits;
  const Whole* wholes;
};
constexpr Part kParts[] = {{"an enumeration", {true, true}, kWholes<Colour>},
                           {"a pointer to a function", {true, true}, kWholes<void (*)()>},
                           {"a pointer to const", {false, false}, kWholes<const char*>},
                           {"a view", {false, false}, kWholes<std::string_view>},
                           {"an empty class", {false, false}, kWholes<Empty>},
                           {"a class that opted in to Send and Sync", {true, true}, kWholes<Both>},
                           {"a class that opted in to Send", {true, false}, kWholes<OnlySend>},
                           {"a class that opted in to Sync", {false, true}, kWholes<OnlySync>},
                           {"a std::array of a class that opted in to Send",
                            {true, false},
                            kWholes<std::array<OnlySend, 2>>}};

static testkit::Kinds kinds(const Part& part) {
  testkit::Kinds all(std::size(kParts));
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = {kParts[i].name, &kParts[i] == &part};
  return all;
}

// Records which combinations the test covers. Every way to build a type must meet every kind of T.
const testkit::Reach reach("1f", testkit::names_of(kWholes<Colour>));

TEST_CASE("1f.36 Each row of the table holds for each kind of part", "[1f.36]") {
  for (const Part& part : kParts) {
    for (std::size_t i = 0; i < std::size(kWholes<Colour>); ++i) {
      const Whole& whole = part.wholes[i];
      reach.count(whole.name, kinds(part));
      // The expected answers come from the contract's table, which is under the heading "The rules.
      // const and volatile change nothing."
      const std::string answer = whole.answer.text();
      const std::string expected = whole.row->of_whole(part.traits).text();
      // Log a step only for a type with a wrong result, so that the report stays short.
      if (answer != expected)
        testkit::step_about(whole.row->rule,
                            std::string("ask about ") + whole.name + ", where T is " + part.name);
      REQUIRE(answer == expected);
    }
  }
}
