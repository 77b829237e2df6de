// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1e: random sequences of calls on two Results, in which any copy and some moves may throw.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/operation_table.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <patina/result.hpp>
#include <patina/try.hpp>

#include <type_traits>
#include <utility>

using namespace testkit;

// NOLINTBEGIN(bugprone-use-after-move): the model knows what a move leaves behind.

constexpr int kMovedFrom = -1;  // what a Tracked holds after a move
constexpr int kNever = -1;
struct Refusal {};

// A countdown: this many more calls of throwing constructors succeed, and then one call throws.
static int successes_left = kNever;

template <bool kMovesSafely>
struct Half : Tracked {
  explicit Half(int number) noexcept : Tracked("half", number) {}
  Half(const Half& other) : Tracked(take_risk(other)) {}
  Half(Half&& other) noexcept(kMovesSafely)  // NOLINT(performance-noexcept-move-constructor)
      : Tracked(std::move(kMovesSafely ? other : take_risk(other))) {}
  Half& operator=(const Half&) = default;
  Half& operator=(Half&&) noexcept = default;

  static auto& take_risk(auto& source) {
    if (successes_left != kNever && successes_left-- == 0) throw Refusal();
    return source;
  }
};

struct Content {
  bool has_value = true;
  int number = 0;  // 0 for the value of a Result<void, E>
  bool operator==(const Content&) const = default;

  std::string text() const {
    if (number == kMovedFrom) return has_value ? "moved-from value" : "moved-from error";
    return numbered(has_value ? "value " : "error ", static_cast<std::uint64_t>(number));
  }
};

struct Same {
  void operator()() const {}
  auto operator()(auto half) const { return half; }
};

template <class T, class E>
struct ResultModel {
  using Either = patina::Result<T, E>;
  static constexpr bool kIsVoid = std::is_void_v<T>;
  struct Slot {
    Either result{patina::unexpect, 1};
    Content known{false, 1};
    bool has_failed = false;  // the last call on this Result has thrown
  };
  // An operation with `moves` is a call on an rvalue. It must not copy, and if it throws, it may
  // already have moved the content out.
  struct Operation {
    const char* name;
    void (ResultModel::*action)(Slot& slot, Slot& other);
    bool moves = false;
  };

  Slot slots[2];
  int last_number = 1;
  int deaths_left = 1;  // limits the death tests, each of which forks a process

  static Kinds kinds(const Slot& slot, const Slot& other) {
    const bool is_moved_from = slot.known.number == kMovedFrom;
    return {{"a value", slot.known.has_value && !is_moved_from},
            {"an error", !slot.known.has_value && !is_moved_from},
            {"moved from", is_moved_from},
            {"after an exception", slot.has_failed},
            {"the other holds the same half", slot.known.has_value == other.known.has_value},
            {"the other holds the other half", slot.known.has_value != other.known.has_value},
            {"a constructor is about to throw", successes_left == 0}};
  }

  static Content content_of(const Either& result) {
    if (!result.has_value()) return {false, result.error().value()};
    if constexpr (kIsVoid)
      return {true, 0};
    else
      return {true, result->value()};
  }
  static void expect_moved_from(Slot& slot) {
    if (!kIsVoid || !slot.known.has_value) slot.known.number = kMovedFrom;
  }
  static void expect(const Either& result, const Content& expected) {
    REQUIRE(content_of(result).text() == expected.text());
  }

  void emplace(Slot& slot, Slot&) {
    slot.known = {true, kIsVoid ? 0 : ++last_number};
    if constexpr (kIsVoid)
      slot.result.emplace();
    else
      slot.result.emplace(last_number);
  }
  void assign_error(Slot& slot, Slot&) {
    slot.result = Either(patina::unexpect, ++last_number);
    slot.known = {false, last_number};
  }
  void copy(Slot& slot, Slot&) { expect(Either(slot.result), slot.known); }
  void move(Slot& slot, Slot&) {
    expect(Either(std::move(slot.result)), slot.known);
    expect_moved_from(slot);
  }
  void copy_assign(Slot& slot, Slot& other) {
    other.result = slot.result;
    other.known = slot.known;
  }
  void move_assign(Slot& slot, Slot& other) {
    other.result = std::move(slot.result);
    other.known = slot.known;
    expect_moved_from(slot);
  }
  void assign_to_itself(Slot& slot, Slot&) {
    Either& itself = slot.result;
    slot.result = itself;
    slot.result = std::move(itself);
  }
  // The contract promises nothing if a move throws while two values or two errors are swapped, so
  // no move throws in that case.
  void swap(Slot& slot, Slot& other) {
    if (slot.known.has_value == other.known.has_value) successes_left = kNever;
    slot.result.swap(other.result);
    std::swap(slot.known, other.known);
  }
  void swap_with_itself(Slot& slot, Slot&) { swap(slot, slot); }
  void compare_both(Slot& slot, Slot& other) {
    REQUIRE((slot.result == other.result) == (slot.known == other.known));
  }
  void read_other_half(Slot& slot, Slot&) {
    const auto read = [&] {
      if (slot.known.has_value)
        static_cast<void>(slot.result.error());
      else
        static_cast<void>(slot.result.value());
    };
    const RuleScope rule("result.no-wrong-half");
    REQUIRE(ending_of(read) == kAssertion);
  }

  // The next functions pass the content on. They must copy it from an lvalue, and move it from an
  // rvalue.
  template <class Self>
  void or_substitute(Slot& slot, Slot&) {
    int number = 0;
    if (!slot.known.has_value)
      number = static_cast<Self>(slot.result).error_or(E(0)).value();
    else if constexpr (!kIsVoid)
      number = static_cast<Self>(slot.result).value_or(T(0)).value();
    REQUIRE(number == slot.known.number);
    if (std::is_rvalue_reference_v<Self>) expect_moved_from(slot);
  }
  template <class Self>
  static Either through_try(Self result) {
    if constexpr (kIsVoid) {
      PATINA_TRY(static_cast<Self>(result));
      return Either();
    } else {
      PATINA_TRY(T value, static_cast<Self>(result));
      return value;
    }
  }
  enum class Chain { and_then, transform, or_else, transform_error, try_macro };
  template <class Self, Chain kChain>
  void pass_on(Slot& slot, Slot&) {
    Self result = static_cast<Self>(slot.result);
    if constexpr (kChain == Chain::and_then)
      expect(static_cast<Self>(result).and_then(kAsValue), slot.known);
    else if constexpr (kChain == Chain::transform)
      expect(static_cast<Self>(result).transform(Same()), slot.known);
    else if constexpr (kChain == Chain::or_else)
      expect(static_cast<Self>(result).or_else(kAsError), slot.known);
    else if constexpr (kChain == Chain::transform_error)
      expect(static_cast<Self>(result).transform_error(Same()), slot.known);
    else
      expect(through_try<Self>(static_cast<Self>(result)), slot.known);
    if (std::is_rvalue_reference_v<Self>) expect_moved_from(slot);
  }
  static constexpr auto kAsValue = [](auto... half) {
    return Either(std::in_place, std::move(half)...);
  };
  static constexpr auto kAsError = [](auto half) {
    return Either(patina::unexpect, std::move(half));
  };

  using M = ResultModel;
  static constexpr Operation kOperations[] = {
      {"emplace a value", &M::emplace},
      {"copy it", &M::copy},
      {"move it", &M::move, true},
      {"copy-assign it to Result #", &M::copy_assign},
      {"move-assign it to Result #", &M::move_assign, true},
      {"assign it to itself", &M::assign_to_itself},
      {"swap it with Result #", &M::swap},
      {"swap it with itself", &M::swap_with_itself},
      {"compare it with Result #", &M::compare_both},
      {"read the half that it does not hold", &M::read_other_half},
      {"value_or or error_or", &M::or_substitute<Either&>},
      {"value_or or error_or on an rvalue", &M::or_substitute<Either&&>, true},
      {"and_then", &M::pass_on<Either&, Chain::and_then>},
      {"and_then on an rvalue", &M::pass_on<Either&&, Chain::and_then>, true},
      {"transform", &M::pass_on<Either&, Chain::transform>},
      {"transform on an rvalue", &M::pass_on<Either&&, Chain::transform>, true},
      {"or_else", &M::pass_on<Either&, Chain::or_else>},
      {"or_else on an rvalue", &M::pass_on<Either&&, Chain::or_else>, true},
      {"transform_error", &M::pass_on<Either&, Chain::transform_error>},
      {"transform_error on an rvalue", &M::pass_on<Either&&, Chain::transform_error>, true},
      {"PATINA_TRY", &M::pass_on<Either&, Chain::try_macro>},
      {"PATINA_TRY on an rvalue", &M::pass_on<Either&&, Chain::try_macro>, true},
      {"assign a new error", &M::assign_error}};

  void call(Dice& dice) {
    // Records which operations the test performs in which states. No combination is excluded: the
    // test even reads the value of a Result that holds an error, or the reverse, and expects an
    // assertion.
    static const Reach reach(kIsVoid ? "1e void" : "1e", names_of(kOperations));
    const Operation& operation = kOperations[dice.below(std::size(kOperations))];
    const std::size_t index = dice.below(2);
    Slot& slot = slots[index];
    Slot& other = slots[1 - index];
    if (operation.action == &M::read_other_half && deaths_left-- <= 0) return;
    std::string text = call_text("Result", index, operation.name, 1 - index);
    successes_left = dice.one_in(2) ? static_cast<int>(dice.below(2)) : kNever;
    if (successes_left != kNever)
      text += numbered("; a copy or a move throws at attempt ", successes_left + 1);
    reach.count(operation.name, kinds(slot, other));
    step(text);
    const int copies_before = lives().copies;
    try {
      (this->*operation.action)(slot, other);
      slot.has_failed = false;
    } catch (const Refusal&) {
      // The contract: "a Result always holds a value or an error, also after an exception". The
      // target of an assignment "keeps its old content", and after swap "both still hold what they
      // held."
      step_about("result.keeps-one-half", "the exception arrives");
      slot.has_failed = true;
      other.has_failed = true;
      if (operation.moves) slot.known.number = content_of(slot.result).number;
    }
    successes_left = kNever;
    // The contract: "Functions on an rvalue move its content, and those on an lvalue copy it."
    check(!operation.moves || lives().copies == copies_before, "result.copy-or-move",
          "a call on an rvalue copies nothing");
  }
  void compare() const {
    int halves = 0;
    for (const Slot& slot : slots) {
      expect(slot.result, slot.known);
      halves += kIsVoid && slot.known.has_value ? 0 : 1;
    }
    const RuleScope rule("own.destroy-once");
    REQUIRE(lives().alive == halves);
  }
};

template <class Model>
static void check_model(const char* type) {
  if (broken_rules() > 0) return;
  step(std::string("begin with two Results that hold error 1, ") + type);
  check_sequences<Model>({&Model::call}, 4000, Shrink::numbers);
}

TEST_CASE("1e.39 In any sequence, also with exceptions, a Result holds the right half", "[1e.39]") {
  check_model<ResultModel<Half<false>, Half<true>>>("where T's move may throw");
  check_model<ResultModel<void, Half<false>>>("where T is void and E's move may throw");
}

// NOLINTEND(bugprone-use-after-move)
