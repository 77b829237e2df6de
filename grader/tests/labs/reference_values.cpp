// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The reference solutions of labs 01 and 02 with unusual types of value. These tests give no
// points, because a learner's file may hold given code of a release that failed them.
#include <patina/arc.hpp>
#include <patina/arena.hpp>
#include <patina/async_mutex.hpp>
#include <patina/once.hpp>
#include <patina/parallel_sort.hpp>
#include <patina/ref_cell.hpp>
#include <patina/rendezvous.hpp>
#include <patina/result.hpp>
#include <patina/select.hpp>

#include <catch2/catch.hpp>

namespace {

// A template that applies & to such a value does not compile.
template <bool kMovesSafely, bool kCopiesSafely>
struct Addressless {
  explicit Addressless(int own) noexcept : number(own) {}
  Addressless(const Addressless& other) noexcept(kCopiesSafely) : number(other.number) {}
  // NOLINTNEXTLINE(performance-noexcept-move-constructor): Result treats such a type differently.
  Addressless(Addressless&& other) noexcept(kMovesSafely) : number(other.number) {}
  Addressless& operator=(const Addressless&) = default;
  void operator&() const = delete;
  int number;
  PATINA_UNSAFE_SEND(Addressless, true);
};
using Value = Addressless<true, true>;

template <class T, class E>
void check_result() {
  patina::Result<T, E> good(std::in_place, 1);
  patina::Result<T, E> bad(patina::unexpect, 2);
  good.swap(bad);
  CHECK(bad->number == 1);
  const auto failed = good;
  good = bad;
  CHECK(good->number == 1);
  good = failed;
  CHECK(good.error().number == 2);
  CHECK(good.emplace(3).number == 3);
}

}  // namespace

// Trivially copyable, but without a default constructor. In an anonymous namespace, clang would
// warn that the friend which declares it Send is never emitted.
struct Key {
  explicit Key(int own) : number(own) {}
  auto operator<=>(const Key&) const = default;
  int number;
  PATINA_DERIVE_SEND(Key, number);
};

TEST_CASE("The types of lab 01 hold a value that overloads operator&") {
  const patina::RefCell<Value> cell(Value(7));
  {
    const auto writer = cell.borrow_mut();
    CHECK(writer->number == 7);
  }
  const auto reader = cell.borrow().map([](const Value& value) -> auto& { return value; });
  CHECK(reader->number == 7);
  patina::Arena<Value> arena;
  const auto handle = arena.emplace(7);
  CHECK(arena[handle].number == 7);
  CHECK(std::as_const(arena).get(handle)->number == 7);
  check_result<Value, Addressless<false, false>>();
  check_result<Addressless<false, false>, Addressless<true, false>>();
}

TEST_CASE("The types of lab 02 hold a value that overloads operator&") {
  const auto arc = patina::Arc<Value>::make(7);
  CHECK(ptr_eq(arc, arc.clone()));
  const patina::OnceCell<Value> once;
  CHECK_FALSE(once.set(Value(7)).has_value());
  CHECK(once.get()->number == 7);
  patina::AsyncMutex<Value> mutex(Value(7));
  CHECK(mutex.try_lock().value()->number == 7);
  const auto channel = patina::rendezvous<Value>();
  patina::rt::thread sender([&channel] {
    static_cast<void>(channel.sender.send(Value(1)));
    patina::select(patina::on_send(channel.sender, Value(2), [](const auto&) {}));
  });
  CHECK(channel.receiver.recv()->number == 1);
  CHECK(channel.receiver.recv()->number == 2);
  sender.join();
}

TEST_CASE("parallel_sort sorts small items that have no default constructor") {
  std::vector<Key> keys = {Key(2), Key(3), Key(1)};
  patina::parallel_sort(keys);
  CHECK(std::is_sorted(keys.begin(), keys.end()));
}
