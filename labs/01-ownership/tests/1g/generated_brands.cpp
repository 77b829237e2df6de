// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1g: random nested calls of with_token, against a model that knows which brands are in use.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/entry_race.hpp>
#include <testkit/growth.hpp>
#include <testkit/operation_table.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

#include <patina/token.hpp>

#include <atomic>
#include <functional>
#include <mutex>
#include <stdexcept>
#include <string>
#include <thread>
#include <type_traits>
#include <utility>

using namespace testkit;
using Inside = std::function<void()>;

// The contract: the brand "is f's own type", however f is passed and whatever it returns.
template <int kBrand, class Result>
struct Branded {
  const Inside* inside;
  mutable int calls = 0;
  template <class Brand>
  Result operator()(patina::Token<Brand>&) const {
    check(std::is_same_v<Brand, Branded>, "own.called-once", "the token's brand is f's own type");
    ++calls;
    (*inside)();
    if constexpr (std::is_reference_v<Result>)
      return calls;
    else
      return static_cast<Result>(calls);
  }
};

constexpr const char* kWaysToPass[] = {"pass an lvalue", "pass a const lvalue", "pass an rvalue"};
constexpr unsigned kLineOfFirstWay = __LINE__ + 4;
template <class F>
static void enter_brand(std::size_t way, const Inside& inside) {
  F f{&inside};
  if (way == 0) patina::with_token(f);
  if (way == 1) patina::with_token(std::as_const(f));
  if (way == 2) patina::with_token(F{&inside});
  check(way == 2 || f.calls == 1, "own.called-once", "with_token calls f itself, once");
}
using EnterBrand = void (*)(std::size_t way, const Inside& inside);
const EnterBrand kEnterBrand[] = {enter_brand<Branded<0, void>>, enter_brand<Branded<1, int>>,
                                  enter_brand<Branded<2, int&>>};

// Records which ways to call with_token the test uses in which states. No combination is excluded:
// the test even calls it while the brand is in use, and expects an assertion.
const Reach brand_reach("1g brands", {std::begin(kWaysToPass), std::end(kWaysToPass)});

struct BrandModel {
  enum class Ending { none, returned, threw };
  struct Brand {
    bool is_in_use = false;
    Ending last = Ending::none;
  };
  struct NoStdException {};
  // Calls `action` from its destructor. The test uses it to run code during stack unwinding.
  struct AtExit {
    Inside action;
    ~AtExit() { action(); }
  };

  Brand brands[3];
  int depth = 0;
  int deaths_left = 4;  // limits the death tests, each of which forks a process

  Kinds kinds(const Brand& brand, bool is_in_thread) const {
    return {{"never used", !brand.is_in_use && brand.last == Ending::none},
            {"free after a return", !brand.is_in_use && brand.last == Ending::returned},
            {"free after an exception", !brand.is_in_use && brand.last == Ending::threw},
            {"free while another brand is in use", !brand.is_in_use && depth > 0},
            {"free, from another thread", !brand.is_in_use && is_in_thread},
            {"in use for the first time", brand.is_in_use && brand.last == Ending::none},
            {"in use after an exception", brand.is_in_use && brand.last == Ending::threw},
            {"in use with another brand", brand.is_in_use && depth > 1},
            {"in use, from another thread", brand.is_in_use && is_in_thread}};
  }

  void call(Dice& dice) {
    const std::size_t index = dice.below(3);
    const std::size_t way = dice.below(3);
    const bool is_in_thread = dice.one_in(4);
    Brand& brand = brands[index];
    if (brand.is_in_use && deaths_left-- <= 0) return;
    brand_reach.count(kWaysToPass[way], kinds(brand, is_in_thread));
    step(call_text(is_in_thread ? "in another thread, with_token of brand" : "with_token of brand",
                   index, kWaysToPass[way], 0) +
         (brand.is_in_use ? " (a token of this brand exists)" : ""));
    const auto enter = [&](const Inside& inside) {
      if (!is_in_thread) return kEnterBrand[index](way, inside);
      std::thread([&] { kEnterBrand[index](way, inside); }).join();
    };
    if (brand.is_in_use) {
      // The contract: "no token of this brand exists in any thread (asserts, and blames the
      // caller's line)."
      const Inside never = [] { throw std::logic_error("f was called with a second token"); };
      const std::string callers_line = own_line(kLineOfFirstWay + static_cast<unsigned>(way));
      REQUIRE(blame_of([&] { enter(never); }) == callers_line);
    } else if (is_in_thread) {
      enter([&] { brand.last = Ending::returned; });
    } else {
      hold(index, way, dice);
    }
  }

  // The contract: "The token is destroyed when f ends, by return or by exception."
  void hold(std::size_t index, std::size_t way, Dice& dice) {
    Brand& brand = brands[index];
    const std::size_t ending = dice.below(3);
    const Inside inside = [&] {
      for (std::size_t left = dice.below(4); left > 0; --left) call(dice);
      step(numbered("the function of brand ", index) + (ending == 0 ? " returns" : " throws"));
      if (ending == 1) throw std::runtime_error("the function fails");
      if (ending == 2) throw NoStdException();
    };
    brand.is_in_use = true;
    ++depth;
    brand.last = ending_of_call(index, way, inside);
    --depth;
    brand.is_in_use = false;
    check((brand.last == Ending::threw) == (ending > 0), "an exception of f reaches the caller");
  }
  static Ending ending_of_call(std::size_t index, std::size_t way, const Inside& inside) try {
    kEnterBrand[index](way, inside);
    return Ending::returned;
  } catch (const NoStdException&) {
    return Ending::threw;
  } catch (const std::runtime_error&) {
    return Ending::threw;
  }
};

// Creates a token of brand 0, lets another thread create a token of brand 1, and destroys the first
// token. Then calls `meanwhile` while the other thread still holds its token. Tokens of different
// threads need not be destroyed in the reverse order of their creation.
static void outlive_brand_0(const Inside& meanwhile) {
  std::mutex gate;
  std::unique_lock closed(gate);
  std::atomic<bool> has_entered = false;
  std::thread holder;
  kEnterBrand[0](0, [&] {
    holder = std::thread([&] {
      kEnterBrand[1](0, [&] {
        has_entered = true;
        const std::scoped_lock wait(gate);
      });
    });
    while (!has_entered) std::this_thread::yield();
  });
  meanwhile();
  closed.unlock();
  holder.join();
}

TEST_CASE("1g.14 In any nesting of calls, with_token asserts iff its brand is in use", "[1g.14]") {
  check_cases(100, [](Dice& dice) {
    BrandModel model;
    for (std::size_t left = 1 + dice.below(6); left > 0; --left) model.call(dice);
  });
  if (broken_rules() > 0) return;
  const Inside nothing = [] {};
  step("brand 0 is used, another thread takes brand 1, brand 0 ends: ask for brand 1");
  REQUIRE(ending_of([&] { outlive_brand_0([&] { kEnterBrand[1](0, nothing); }); }) == kAssertion);
  step("do the same, but ask for brand 0, and for both brands after the thread has ended");
  outlive_brand_0([&] { kEnterBrand[0](0, nothing); });
  kEnterBrand[1](0, [&] { kEnterBrand[0](0, nothing); });
  step("use a brand twice in a destructor, while an exception unwinds the stack");
  try {
    const BrandModel::AtExit twice{[&] {
      for (int i = 0; i < 2; ++i) kEnterBrand[0](0, nothing);
    }};
    throw BrandModel::NoStdException();
  } catch (const BrandModel::NoStdException&) {
    step("with a brand that was used before, let a second thread overtake the first");
  }
  const WayIn enter = [](const Inside& inside) { kEnterBrand[0](2, inside); };
  REQUIRE(ending_of_entry_race(enter) == kAssertion);
  const RuleScope memory("own.memory-freed");
  check_no_growth("make a token", [&](int) { kEnterBrand[0](0, nothing); });
}
