// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The building blocks for the levels of "You Are the Scheduler" (docs/scheduler.md).
//
// A level consists of a struct with a bug, and a derived struct that fixes it. Each has:
//   its members              the shared values
//   thread_a(), thread_b()   the code that the page shows. Each line of these functions must
//                            contain an operation, or be only a brace
//   check_end()              optional: runs when both threads have ended
//   labels()                 the values that the page shows
//
// Here, atomic, mutex and condition_variable are the explorer's versions of the std types. The
// explorer does not switch threads at accesses to plain memory, so plain<T> and before_delete() add
// the scheduling points that a player needs.
// Thread rule: use from one OS thread.
#pragma once

#include <testkit/check.hpp>
#include <testkit/explore/atomic.hpp>
#include <testkit/explore/cell.hpp>
#include <testkit/explore/mutex.hpp>
#include <testkit/explore/thread.hpp>

#include <array>
#include <string>
#include <vector>

namespace testkit::scheduler {

using patina::rt::atomic;
using patina::rt::condition_variable;
using patina::rt::mutex;
using std::lock_guard;
using std::unique_lock;

inline constexpr auto relaxed = std::memory_order::relaxed;
inline constexpr auto acquire = std::memory_order::acquire;
inline constexpr auto release = std::memory_order::release;
inline constexpr auto seq_cst = std::memory_order::seq_cst;

// Compare-and-swap. The name is short, so that a level's code fits on a phone's screen.
inline bool cas(atomic<int>& shared, int expected, int desired) {
  return shared.compare_exchange_strong(expected, desired);
}

void before_access();
void note_value(const std::string& value);  // records the value of the latest access
void before_delete(const void* block);      // a destructor calls this to add a scheduling point

template <class T>
inline constexpr const char* type_name = "int";
template <>
inline constexpr const char* type_name<bool> = "bool";

template <class T>
std::string printed(T value) {
  return explore::print_bits<T>(explore::to_bits(value));
}

// An ordinary variable of type T.
template <class T>
struct plain {
  plain(T initial = T()) : value(initial) {}

  operator T() const {
    before_access();
    accesses.read();
    note_value(printed(value));
    return value;
  }
  plain& operator=(T next) {
    before_access();
    accesses.write();
    value = next;
    note_value(printed(value));
    return *this;
  }

  // Reports each read and write to the explorer, which detects data races. This member is declared
  // first, so that its address is the address of the whole plain<T>.
  patina::rt::cell<char> accesses;
  T value;
};

struct ValueLabel {
  std::string name, type;
  std::string kind;  // the explorer's kind of object, or "block" for a heap object
  const void* address;
  std::string value = {};  // set only if the explorer does not know the value
};
using ValueLabels = std::vector<ValueLabel>;

template <class T>
ValueLabel label(const char* name, const atomic<T>& shared) {
  return {name, std::string("atomic<") + type_name<T> + ">", "atomic", &shared};
}
template <class T>
ValueLabel label(const char* name, const plain<T>& shared) {
  return {name, type_name<T>, "cell", &shared, printed(shared.value)};
}
ValueLabel label(const char* name, const mutex& shared);
ValueLabel label(const char* name, const condition_variable& shared);
ValueLabel label_block(const char* name, const char* type, const void* block);

struct LevelProgram {
  void (*run)(void*);
  ValueLabels (*labels)();
};

// The values are never destroyed, so that the page can show them at the end.
template <class Shared>
LevelProgram program_of() {
  alignas(Shared) static std::array<unsigned char, sizeof(Shared)> room;
  static Shared* shared = nullptr;
  const auto run = [](void*) {
    shared = ::new (room.data()) Shared();
    patina::rt::thread a([] { shared->thread_a(); });
    patina::rt::thread b([] { shared->thread_b(); });
    a.join();
    b.join();
    if constexpr (requires { shared->check_end(); }) shared->check_end();
    explore::end_thread();
  };
  return {run, [] { return shared->labels(); }};
}

struct GameLevel {
  std::string file;
  std::vector<LevelProgram> programs;  // with the bug, and fixed; the lesson has only the first
};

std::vector<GameLevel>& game_levels();

template <class... Shared>
bool add_level(std::source_location where = std::source_location::current()) {
  game_levels().push_back({where.file_name(), {program_of<Shared>()...}});
  return true;
}

}  // namespace testkit::scheduler
