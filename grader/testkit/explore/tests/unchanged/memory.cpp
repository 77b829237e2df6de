// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests how the explorer handles memory other than simple local variables: memcpy, malloc, statics,
// globals and thread-local storage.
#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <cstring>
#include <list>
#include <map>
#include <memory>
#include <mutex>

#include "expect.hpp"

namespace unchanged {
namespace {

volatile std::size_t unknown_length = 24;
int plain_count = 0;
std::atomic<int> atomic_count = 0;
std::map<int, std::string> older_map = {{1, "a"}, {2, "b"}, {3, "c"}};
std::list<int> older_list = {1, 2};
std::vector<int> older_vector = {1};
thread_local int own_number = 7;

// One thread writes a buffer and sets a flag; the other reads the buffer if it sees the flag.
template <int order, class Write>
void publish(Write write) {
  char* const buffer = static_cast<char*>(std::calloc(32, 1));
  char copy[32];
  int flag = 0;
  together([&] { write(buffer), __atomic_store_n(&flag, 1, order); },
           [&] {
             if (__atomic_load_n(&flag, __ATOMIC_ACQUIRE) == 1)
               std::memcpy(copy, buffer, unknown_length);
           });
  std::free(buffer);
}

void test_copies() {
  static constexpr char text[32] = "hello";
  static constexpr auto copy = [](char* to) { std::memcpy(to, text, unknown_length); };
  expect(Kind::none, "a copy that is released", [] { publish<__ATOMIC_RELEASE>(copy); });
  expect(Kind::race, "memcpy races", [] { publish<__ATOMIC_RELAXED>(copy); });
  expect(Kind::race, "also of a known size",
         [] { publish<__ATOMIC_RELAXED>([](char* to) { std::memcpy(to, text, 23); }); });
  expect(Kind::race, "memmove races", [] {
    publish<__ATOMIC_RELAXED>([](char* to) { std::copy_n(text, +unknown_length, to); });
  });
  expect(Kind::race, "memset races",
         [] { publish<__ATOMIC_RELAXED>([](char* to) { std::memset(to, 1, 9); }); });
  expect(Kind::race, "two threads append to a string", [] {
    std::string shared;
    together([&] { shared += "a"; }, [&] { shared += "b"; });
  });
}

void test_blocks() {
  static void* volatile block = nullptr;
  expect(Kind::leak, "malloc without free", [] {
    block = std::malloc(8);
    block = nullptr;
  });
  expect(Kind::double_free, "free twice",
         [] { block = std::malloc(8), std::free(block), std::free(block); });
  expect(Kind::use_after_free, "realloc moves", [] {
    block = std::malloc(8);
    void* const moved = std::realloc(block, 64);
    *static_cast<volatile char*>(block) = 1;
    std::free(moved);
  });
  expect(Kind::none, "what the C library allocates may be freed",
         [] { block = ::strdup("a"), std::free(block); });
  expect(Kind::race, "a plain write races with an atomic load", [] {
    int value = 0;
    together([&] { value = 1; }, [&] { seen(std::atomic_ref(value).load()); });
  });
  expect_outcomes({"01"}, "an atomic at the address of an earlier one is new", [] {
    alignas(int) char room[sizeof(int)];
    new (room) std::atomic<int>(5);
    std::launder(reinterpret_cast<std::atomic<int>*>(room))->store(6);
    auto* const second = new (room) std::atomic<int>(0);
    const int first = second->fetch_add(1);
    seen(first, second->load());
  });
  expect(Kind::race, "copying a shared_ptr orders nothing by itself", [] {
    const auto shared = std::make_shared<int>(0);
    together([&] { *shared = 1, seen(std::shared_ptr(shared) != nullptr); },
             [&] { *std::shared_ptr(shared) = 2; });
  });
}

void test_statics() {
  expect(Kind::none, "a local static is initialised once, in order, and is no leak", [] {
    const auto use = [] {
      static const std::vector<int> table(3, ++plain_count);
      static const int* const kept = new int(4);
      check(table[2] == 1 && *kept == 4, "both are whole");
    };
    together(use, use);
  });
  expect(Kind::none, "a static may own a thread", [] {
    static std::atomic<int> stop = 0;
    static const std::jthread worker([](const std::stop_token& token) {
      const std::stop_callback wake(token, [] { stop = 1, stop.notify_one(); });
      stop.wait(0);
    });
  });
  expect_outcomes({"11432"}, "globals and what they own begin each execution anew", [] {
    together([] { ++atomic_count; }, [] { atomic_count += 0; });
    older_map.erase(1), older_map[4] = older_map[5] = std::string(40, 'x');
    older_list.pop_front(), older_list.push_back(3), older_list.push_back(4);
    older_vector.push_back(2);
    seen(++plain_count, atomic_count.load(), older_map.size(), older_list.size(),
         older_vector.size());
  });
  expect_true(plain_count == 0 && older_map.begin()->second == "a" && older_list.back() == 2,
              "and they are as before after the exploration");
}

struct AtThreadEnd {
  std::atomic<int>* count = nullptr;
  ~AtThreadEnd() { ++*count; }
};

void test_thread_locals() {
  expect(Kind::none, "each thread has its own thread_local, errno and id", [] {
    const int* const outer = &own_number;
    const auto use = [outer, id = std::this_thread::get_id()] {
      check(own_number == 7 && &own_number != outer, "it is new");
      errno = own_number = ++atomic_count;
      ++atomic_count;
      check(errno == own_number && id != std::this_thread::get_id(), "it is its own");
    };
    together(use, use);
  });
  expect_outcomes({"2"}, "a thread_local ends with its thread", [] {
    std::atomic<int> ended = 0;
    const auto use = [&] {
      thread_local AtThreadEnd end;
      end.count = &ended;
    };
    together(use, use);
    seen(ended.load());
  });
}

}  // namespace

void test_memory() {
  test_copies();
  test_blocks();
  test_statics();
  test_thread_locals();
}

}  // namespace unchanged
