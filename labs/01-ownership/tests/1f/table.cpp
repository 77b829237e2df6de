// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1f: tests each row of the table in send.hpp and each macro. Every type is checked for both Send
// and Sync.
#include <testkit/catch.hpp>

#include <patina/base/forward.hpp>
#include <patina/send.hpp>

#include <array>
#include <atomic>
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

using namespace patina;
using testkit::step;

// Returns "both", "Send only", "Sync only" or "neither" for the type T.
template <class T>
static std::string traits() {
  if (Send<T>) return Sync<T> ? "both" : "Send only";
  return Sync<T> ? "Sync only" : "neither";
}

struct OnlySend {
  int number;
  PATINA_DERIVE_SEND(OnlySend, number);
};
struct OnlySync {
  int number;
  PATINA_DERIVE_SYNC(OnlySync, number);
};

TEST_CASE("1f.24 Pointers to functions and members are Send and Sync, and volatile changes nothing",
          "[1f.24]") {
  step("ask about pointers to a function, to a data member and to a member function");
  CHECK(traits<int (*)(int*)>() == "both");
  CHECK(traits<void (*const)() noexcept>() == "both");
  CHECK(traits<int OnlySend::*>() == "both");
  CHECK(traits<void (OnlySend::*)() const>() == "both");
  step("ask about the other types of the first row");
  CHECK(traits<char>() == "both");
  CHECK(traits<float>() == "both");
  CHECK(traits<std::byte>() == "both");
  CHECK(traits<void>() == "both");
  CHECK(traits<std::nullptr_t>() == "both");
  CHECK(traits<std::monostate>() == "both");
  step("ask about const and volatile types");
  CHECK(traits<const std::string>() == "both");
  CHECK(traits<volatile std::monostate>() == "both");
  CHECK(traits<const volatile OnlySend>() == "Send only");
  CHECK(traits<const Cell<int>>() == "Send only");
}

// Whole<T> must be Send exactly if T is Send, and Sync exactly if T is Sync.
template <template <class> class Whole>
static void check_follows_part(const std::string& name) {
  step("ask about " + name + ", where T is an int, only Send, only Sync, and a pointer");
  CHECK(traits<Whole<int>>() == "both");
  CHECK(traits<Whole<OnlySend>>() == "Send only");
  CHECK(traits<Whole<OnlySync>>() == "Sync only");
  CHECK(traits<Whole<int*>>() == "neither");
}

// clang-format off
template <class T> using BoundedArray = T[2];
template <class T> using UnboundedArray = T[];
template <class T> using StdArray = std::array<T, 2>;
template <class T> using FirstOfPair = std::pair<T, int>;
template <class T> using SecondOfPair = std::pair<int, T>;
template <class T> using InTuple = std::tuple<int, T, int>;
template <class T> using InVariant = std::variant<char, T, long>;
template <class T> using StdVector = std::vector<T>;
template <class T> using UniquePointer = std::unique_ptr<T>;
template <class T> using UniqueArray = std::unique_ptr<T[]>;
template <class T> using ValueOfResult = Result<T, int>;
template <class T> using ErrorOfResult = Result<int, T>;
// clang-format on

TEST_CASE("1f.25 Each type that owns its parts is Send if they are, and Sync if they are",
          "[1f.25]") {
  check_follows_part<BoundedArray>("T[2]");
  check_follows_part<UnboundedArray>("T[]");
  check_follows_part<StdArray>("std::array<T, 2>");
  check_follows_part<FirstOfPair>("std::pair<T, int>");
  check_follows_part<SecondOfPair>("std::pair<int, T>");
  check_follows_part<InTuple>("std::tuple<int, T, int>");
  check_follows_part<InVariant>("std::variant<char, T, long>");
  check_follows_part<std::optional>("std::optional<T>");
  check_follows_part<StdVector>("std::vector<T>");
  check_follows_part<UniquePointer>("std::unique_ptr<T>");
  check_follows_part<UniqueArray>("std::unique_ptr<T[]>");
  check_follows_part<Box>("Box<T>");
  check_follows_part<ValueOfResult>("Result<T, int>");
  check_follows_part<ErrorOfResult>("Result<int, T>");
  step("ask about a string of wide characters, and a pair of an only-Send and an only-Sync part");
  CHECK(traits<std::u32string>() == "both");
  CHECK(traits<std::pair<OnlySend, OnlySync>>() == "neither");
}

template <class T>
struct PoolAllocator : std::allocator<T> {
  int* pool = nullptr;
};
struct PoolDeleter {
  int* pool = nullptr;
  void operator()(int*) const {}
};

TEST_CASE("1f.26 A type that the table does not list is neither Send nor Sync", "[1f.26]") {
  step("ask about std's types with an allocator or a deleter that is not std's own");
  CHECK(traits<std::vector<int, PoolAllocator<int>>>() == "neither");
  using PoolString = std::basic_string<char, std::char_traits<char>, PoolAllocator<char>>;
  CHECK(traits<PoolString>() == "neither");
  CHECK(traits<std::unique_ptr<int, PoolDeleter>>() == "neither");
  CHECK(traits<std::unique_ptr<int[], PoolDeleter>>() == "neither");
  CHECK(traits<std::unique_ptr<int, void (*)(int*)>>() == "neither");
  step("ask about other classes and class templates");
  CHECK(traits<std::map<int, int>>() == "neither");
  CHECK(traits<std::function<void()>>() == "neither");
  CHECK(traits<std::less<>>() == "neither");
}

TEST_CASE("1f.27 A type that refers to a value it does not own alone is neither Send nor Sync",
          "[1f.27]") {
  step("ask about pointers, references and views");
  CHECK(traits<const int*>() == "neither");
  CHECK(traits<void*>() == "neither");
  CHECK(traits<void (**)()>() == "neither");
  CHECK(traits<const int&>() == "neither");
  CHECK(traits<int&&>() == "neither");
  CHECK(traits<std::tuple<const int&>>() == "neither");
  CHECK(traits<std::string_view>() == "neither");
  CHECK(traits<std::span<const int>>() == "neither");
  CHECK(traits<std::reference_wrapper<const int>>() == "neither");
  step("ask about the types of this lab that count without a lock");
  CHECK(traits<Rc<const int, std::size_t>>() == "neither");
  CHECK(traits<Weak<const int, std::size_t>>() == "neither");
  CHECK(traits<Ref<int, int>>() == "neither");
  CHECK(traits<RefMut<int, int>>() == "neither");
  CHECK(traits<Owner<int>>() == "neither");
  CHECK(traits<Borrow<const int>>() == "neither");
}

TEST_CASE("1f.28 A cell or an atomic asks only whether its value is Send", "[1f.28]") {
  step("ask about a Cell and a RefCell of a value that is only Send");
  CHECK(traits<Cell<OnlySend>>() == "Send only");
  CHECK(traits<RefCell<OnlySend, signed char>>() == "Send only");
  step("ask about a Cell and a RefCell of a value that is only Sync");
  CHECK(traits<Cell<OnlySync>>() == "neither");
  CHECK(traits<RefCell<OnlySync, int>>() == "neither");
  step("ask about an atomic, which hands whole values from thread to thread");
  CHECK(traits<std::atomic<OnlySend>>() == "both");
  CHECK(traits<std::atomic<OnlySync>>() == "neither");
}

TEST_CASE("1f.29 A weak_ptr follows the rule of a shared_ptr: its value is const, Send and Sync",
          "[1f.29]") {
  step("ask about pointers to a const value that is Send and Sync");
  CHECK(traits<std::shared_ptr<const int>>() == "both");
  CHECK(traits<std::weak_ptr<const int>>() == "both");
  step("ask about pointers to a value that is not const");
  CHECK(traits<std::shared_ptr<int>>() == "neither");
  CHECK(traits<std::shared_ptr<std::atomic<int>>>() == "neither");
  CHECK(traits<std::weak_ptr<int>>() == "neither");
  step("ask about a weak_ptr to a const value that is only Send, or only Sync");
  CHECK(traits<std::weak_ptr<const OnlySend>>() == "neither");
  CHECK(traits<std::weak_ptr<const OnlySync>>() == "neither");
}

template <class First, class Middle, class Last>
struct SendIf {
  First first;
  Middle middle;
  Last last;
  PATINA_DERIVE_SEND_IF(SendIf, first, middle, last);
};
template <class First, class Middle, class Last>
struct SyncIf {
  First first;
  Middle middle;
  Last last;
  PATINA_DERIVE_SYNC_IF(SyncIf, first, middle, last);
};

TEST_CASE("1f.30 Each _IF macro opts in to one trait, and asks every member for that trait alone",
          "[1f.30]") {
  step("PATINA_DERIVE_SEND_IF, where all members are Send");
  CHECK(traits<SendIf<int, int, int>>() == "Send only");
  CHECK(traits<SendIf<OnlySend, OnlySend, OnlySend>>() == "Send only");
  step("PATINA_DERIVE_SEND_IF, where the first, the middle or the last member is not Send");
  CHECK(traits<SendIf<OnlySync, int, int>>() == "neither");
  CHECK(traits<SendIf<int, const int&, int>>() == "neither");
  CHECK(traits<SendIf<int, int, OnlySync>>() == "neither");
  step("PATINA_DERIVE_SYNC_IF, where all members are Sync");
  CHECK(traits<SyncIf<int, int, int>>() == "Sync only");
  CHECK(traits<SyncIf<OnlySync, OnlySync, OnlySync>>() == "Sync only");
  step("PATINA_DERIVE_SYNC_IF, where the first, the middle or the last member is not Sync");
  CHECK(traits<SyncIf<OnlySend, int, int>>() == "neither");
  CHECK(traits<SyncIf<int, const int&, int>>() == "neither");
  CHECK(traits<SyncIf<int, int, OnlySend>>() == "neither");
}

template <bool kSend, bool kSync>
struct Vouched {
  int* value;
  PATINA_UNSAFE_SEND(Vouched, kSend);
  PATINA_UNSAFE_SYNC(Vouched, kSync);
};
template <class Base>
struct Heir : Base {};

TEST_CASE("1f.31 No macro's opt-in holds for a derived class", "[1f.31]") {
  step("derive from a class with PATINA_DERIVE_SYNC");
  CHECK(traits<Heir<OnlySync>>() == "neither");
  step("derive from classes with PATINA_DERIVE_SEND_IF and PATINA_DERIVE_SYNC_IF");
  CHECK(traits<Heir<SendIf<int, int, int>>>() == "neither");
  CHECK(traits<Heir<SyncIf<int, int, int>>>() == "neither");
  step("derive from a class with PATINA_UNSAFE_SEND and PATINA_UNSAFE_SYNC");
  CHECK(traits<Vouched<true, true>>() == "both");
  CHECK(traits<Heir<Vouched<true, true>>>() == "neither");
}

template <class T>
struct SharedView {
  const T* value;
  PATINA_UNSAFE_SYNC(SharedView, Sync<T>);
};
struct Ring {
  SharedView<Ring> next;  // instantiates SharedView while Ring is incomplete
  PATINA_UNSAFE_SYNC(Ring, true);
};

TEST_CASE("1f.32 Each UNSAFE macro follows its own condition, which is evaluated when it is asked",
          "[1f.32]") {
  step("ask about a class whose two conditions differ");
  CHECK(traits<Vouched<true, false>>() == "Send only");
  CHECK(traits<Vouched<false, true>>() == "Sync only");
  step("ask about a PATINA_UNSAFE_SYNC whose condition names a class that was completed later");
  CHECK(traits<SharedView<Ring>>() == "Sync only");
}

struct Tally {
  char count = 0;
  void operator()() { ++count; }
};

TEST_CASE("1f.33 One byte of data, or a pointer to a function object, is not captureless",
          "[1f.33]") {
  step("ask about a closure that captures one byte, and a function object with one byte");
  const auto closure = [letter = 'a'] { return letter; };
  CHECK_FALSE(Captureless<decltype(closure)>);
  CHECK_FALSE(Captureless<Tally>);
  CHECK(closure() == 'a');
  step("ask about a pointer to a function object, and a pointer to a noexcept function");
  CHECK_FALSE(Captureless<Tally*>);
  CHECK(Captureless<void (*)() noexcept>);
}
