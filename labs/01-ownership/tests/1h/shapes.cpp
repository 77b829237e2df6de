// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1h: overlap and map_split on objects of several sizes, at every distance from each other. Also,
// new_cyclic and project on a plain struct.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <patina/rc_cyclic.hpp>
#include <patina/ref_split.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

namespace {

using namespace testkit;

template <std::size_t kSize>
struct Block {
  char bytes[kSize];
};
// A type whose operator& does not return its address, like the smart pointers of Microsoft's COM.
struct Masked {
  char bytes[6];
  const Masked* operator&() const { return nullptr; }
};

// The offsets and sizes of two objects in one buffer. They may overlap, like members of a union.
struct Placement {
  std::size_t first, first_size, second, second_size;

  bool shares_a_byte() const {
    for (std::size_t byte = first; byte < first + first_size; ++byte)
      if (second <= byte && byte < second + second_size) return true;
    return false;
  }
  std::string text() const {
    return numbered("bytes [", first) + numbered(", ", first + first_size) +
           numbered(") and bytes [", second) + numbered(", ", second + second_size) + ")";
  }
};
alignas(int) char shared_bytes[1000];

template <class T>
T& object_at(std::size_t offset) {
  return *reinterpret_cast<T*>(shared_bytes + offset);
}

// Logs a step only for a call with a wrong result, so that the report stays short.
void expect_overlap(const Placement& placement, bool overlaps, const char* remark) {
  if (overlaps != placement.shares_a_byte()) step("call overlap on " + placement.text() + remark);
  REQUIRE(overlaps == placement.shares_a_byte());
}

// The contract: "returns true iff the two objects have a byte in common".
template <class A, class B>
void check_every_distance(const char* remark = "") {
  constexpr std::size_t middle = 320;
  for (std::size_t at = 0; at < 2 * middle; at += alignof(B)) {
    const A& a = object_at<A>(middle);
    const B& b = object_at<B>(at);
    expect_overlap({middle, sizeof(A), at, sizeof(B)}, patina::overlap(a, b), remark);
    expect_overlap({at, sizeof(B), middle, sizeof(A)}, patina::overlap(b, a), remark);
  }
}

// The contract of map_split: "Two halves that write never reach the same byte."
template <class A, class B>
void check_split_at_every_distance() {
  const patina::RefCell<int> cell(0);
  for (std::size_t at = 0; at <= 2 * sizeof(B) + sizeof(A); ++at) {
    const Placement placement{sizeof(B) + 1, sizeof(A), at, sizeof(B)};
    A& first = object_at<A>(placement.first);
    B& second = object_at<B>(at);
    const auto split = [&](int&) { return std::pair<A&, B&>(first, second); };
    const auto keeps_order = [&] {
      const auto halves = patina::map_split(cell.borrow_mut(), split);
      return &*halves.first == &first && &*halves.second == &second;
    };
    step("split a RefMut into a std::pair of " + placement.text());
    if (placement.shares_a_byte())
      REQUIRE(ending_of(keeps_order) == kAssertion);
    else
      check(keeps_order(), "own.called-once", "the halves are the function's, in its order");
  }
}

}  // namespace

TEST_CASE("1h.24 overlap is right for objects of any size, at any distance", "[1h.24]") {
  check_every_distance<char, char>();
  check_every_distance<Block<3>, Block<3>>(", which have the same type");
  check_every_distance<int, Block<3>>(", of which one is an int");
  check_every_distance<int[5], int>(", an int[5] and an int");
  check_every_distance<Block<300>, Block<17>>();
  check_every_distance<Masked, char>(", of which the larger one overloads operator&");
  step("call overlap on a local and a static variable, which are far apart, in both orders");
  const int local = 0;
  CHECK_FALSE(patina::overlap(local, shared_bytes));
  CHECK_FALSE(patina::overlap(shared_bytes, local));
}

TEST_CASE("1h.26 map_split of a RefMut asserts iff its halves share a byte, const or not",
          "[1h.26]") {
  check_split_at_every_distance<Block<2>, const Block<3>>();
  check_split_at_every_distance<const Block<3>, const Block<3>>();
}

TEST_CASE("1h.27 The Weak of a plain value upgrades later, and a member can be taken out",
          "[1h.27]") {
  struct Plain {
    int first, second;
  };
  patina::Weak<Plain> kept;
  // The contract: `make` "gets a `const Weak<T, Count>&` to the future value".
  step_about("own.known-when-complete", "make a struct of two ints, and keep its Weak outside");
  std::optional whole = patina::new_cyclic<Plain>([&](const patina::Weak<Plain>& weak) {
    kept = weak;
    return Plain{1, 2};
  });
  REQUIRE(kept.upgrade().has_value());
  step("project it to its second int, and write to a copy of that owner with make_mut");
  auto part = patina::project(*whole, &Plain::second);
  part.clone().make_mut() = 3;
  CHECK((*whole)->second == 2);
  step("drop the owner of the whole, and take the int out with try_unwrap");
  whole.reset();
  CHECK(kept.upgrade().has_value());
  const int taken = std::move(part).try_unwrap().value_or(0);
  CHECK(taken == 2);
  CHECK_FALSE(kept.upgrade().has_value());
}
