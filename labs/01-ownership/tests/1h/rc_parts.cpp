// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1h: how new_cyclic and project change the reference counts, and that they leak no memory.
#include <testkit/awkward.hpp>
#include <testkit/catch.hpp>
#include <testkit/heap_growth.hpp>
#include <testkit/noted_parts.hpp>
#include <testkit/rule.hpp>

#include <patina/rc_cyclic.hpp>

#include <optional>
#include <stdexcept>
#include <type_traits>
#include <utility>

using namespace testkit;
using noted::new_cyclic;
using noted::project;
using patina::Rc;
using patina::Weak;

TEST_CASE("1h.13 new_cyclic calls its function once, and returns an owner like any other",
          "[1h.13]") {
  int calls = 0;
  {
    step("make a value with a function that keeps no Weak");
    const auto rc = new_cyclic<Tracked>([&](const auto&) { return Tracked("a", ++calls); });
    CHECK(calls == 1);
    CHECK(lives().made == 1);
    step_about("own.weak-count", "count its owners and its Weaks");
    CHECK(strong_count(rc) == 1);
    CHECK(weak_count(rc) == 0);
    step_about("own.shared-life", "drop the owner");
  }
  CHECK(lives().destroyed == 1);
  step_about("own.in-place", "make a value that braces would turn into a list, which holds 0");
  bool is_weak_const = false;
  const auto made = new_cyclic<Awkward>([&]<class Given>(Given&&) {
    is_weak_const = std::is_const_v<std::remove_reference_t<Given>>;
    return Awkward("b", 7);
  });
  CHECK(made->value() == 7);
  step_about("own.shared-const",
             "ask whether the function got its Weak as const, so that it can't take the Weak away");
  CHECK(is_weak_const);
  step("call new_cyclic with a function object that counts: the object itself is called");
  auto next = [number = 0](const Weak<int>&) mutable { return ++number; };
  CHECK(*patina::new_cyclic<int>(next) == 1);
  CHECK(*patina::new_cyclic<int>(next) == 2);
}

TEST_CASE(
    "1h.14 No memory stays allocated after new_cyclic, whether its function returns or throws",
    "[1h.14]") {
  const NotesPaused paused;  // recorded notes for the report would count as leaked memory
  step("make a value with new_cyclic, and drop it");
  const auto seven = [](const Weak<int>&) { return 7; };
  CHECK(bytes_leaked_by([&] { static_cast<void>(new_cyclic<int>(seven)); }) == 0);
  step("call new_cyclic with a function that throws");
  const auto fail = [](const Weak<int>&) -> int { throw std::runtime_error("no value is made"); };
  const auto attempt = [&] { CHECK_THROWS_AS(new_cyclic<int>(fail), std::runtime_error); };
  CHECK(bytes_leaked_by(attempt) == 0);
}

struct Spine {
  int width = 2;
};
struct Cover {
  int colour = 5;
};
struct Book : Spine, Cover {  // the Cover base is at a nonzero offset in the object
  Tracked life{"book"};
  int pages = 300;
};

TEST_CASE("1h.15 Both kinds of project give one more owner of the whole, and never a copy",
          "[1h.15]") {
  {
    std::optional<Rc<Book>> book = Rc<Book>::make();
    int calls = 0;
    step("project the book to its pages, by a function");
    const auto pages = project(*book, [&](const Book& whole) -> const int& {
      ++calls;
      return whole.pages;
    });
    step_about("own.called-once", "count the calls of that function");
    CHECK(calls == 1);
    step("ask whether the part is the book's own, and count the book's owners");
    CHECK(&*pages == &(*book)->pages);
    CHECK(strong_count(*book) == 2);
    {
      step("project it to its colour, a member of its second base");
      const auto colour = project(*book, &Cover::colour);
      CHECK(*colour == 5);
      CHECK(strong_count(*book) == 3);
      step("drop the owner of the whole: the owners of the two parts remain");
      book.reset();
      CHECK(lives().alive == 1);
      step("drop the owner of the colour: the owner of the pages remains");
    }
    step("drop the owner of the pages, which is the last owner");
  }
  CHECK(lives().alive == 0);
}
