// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "threads.hpp"

#include <testkit/arena.hpp>
#include <testkit/stack.hpp>

#include <cxxabi.h>
#include <exception>

#include "schedule.hpp"
#include "trace.hpp"
#include "views.hpp"

namespace testkit::explore {
namespace {

[[gnu::noinline]] void end_locals(PlainVector<Local>& locals) {
  while (!locals.empty()) {
    const Local local = locals.back();
    locals.pop_back();
    local.end(local.value);
  }
}

[[noreturn]] void fail_escaped(const char* what) {
  const OutsideArena outside;
  tell_throw();
  fail(Kind::exception, "an exception left thread " + std::to_string(world.current) + ": " + what,
       Where());
}

// The thread is over: whoever joins it may go on.
[[noreturn]] void finish() {
  Thread& thread = me();
  const Mask own = bit(world.current);
  note([] {
    return Event{0, "end", "thread", static_cast<std::uint32_t>(world.current), "", "", {},
                 0, 0,     ""};
  });
  thread.phase = Phase::done;
  world.alive &= ~own;
  world.enabled &= ~own;
  world.yielded &= ~own;
  world.enabled |= thread.joiners;
  note_change();
  if (world.alive == 0) go_home();
  leave_for(*turn_to(thread.is_starting ? thread.spawner : choose_next()).to);
}

}  // namespace

// Inside of run_thread's `try`: what the locals throw is caught there.
void end_thread() {
  if (!me().locals.empty()) end_locals(me().locals);
  finish();
}

void run_thread() {
  try {
    me().body(me().argument);
  } catch (const std::exception& error) {
    fail_escaped(error.what());
  } catch (...) {
    fail_escaped("something that is not a std::exception");
  }
  std::terminate();  // the body ends by end_thread()
}

int add_thread(Thread& thread, int number, void (*body)(void*), void* argument) {
  prepare_fiber(thread);
  static_cast<Beginning&>(thread) = {};
  thread.body = body;
  thread.argument = argument;
  thread.locals.clear();
  thread.visits.clear();
  if (runtime != nullptr) runtime->begin_thread(number);
  thread.is_starting = number > 0;
  thread.spawner = world.current;
  if (number > 0) {
    Thread& maker = me();
    thread.clock = maker.clock;
    const std::uint32_t atoms = world.is_weak ? world.atom_count : 0;
    for (std::uint32_t i = 0; i < atoms; ++i) {
      thread.seen[i] = maker.seen[i];
      thread.acquirable_seen[i] = 0;
      thread.stale[i] = 0;
    }
    next_epoch(maker, world.current);
  } else {
    thread.clock.clear();
  }
  thread.clock.at[number] = 1;
  world.thread_count = number + 1;
  world.alive |= bit(number);
  world.enabled |= bit(number);
  return number;
}

[[noreturn, gnu::cold, gnu::noinline]] void fail_spawn() {
  if (!world.is_running) misused("rt::thread under the explorer runs inside of explore()", Where());
  const OutsideArena outside;
  fail(Kind::misuse, "more threads than the explorer has room for (16)", Where());
}

void* next_room() {
  if (!world.is_running || world.thread_count == threads_max) [[unlikely]]
    fail_spawn();
  return world.threads[world.thread_count].stack.top;
}

int spawn(void (*body)(void*), void* argument) {
  const int number = world.thread_count;
  if (is_traced())
    note_now([=] {
      return Event{0, "spawn", "thread", static_cast<std::uint32_t>(number), "", "", {}, 0, 0, ""};
    });
  note_change();
  return add_thread(world.threads[number], number, body, argument);
}

Turn start_point(int thread) { return turn_to(thread); }

Turn join_point(int number, Where where) {
  if (number == world.current) misused("a thread may not join itself", where);
  Thread& thread = me();
  Thread& other = world.threads[number];
  if (!thread.is_starting && other.phase == Phase::done) return {};
  thread.pending = {};
  if (other.phase != Phase::done) {
    thread.sleep = Sleep::join;
    thread.sleeps_object = static_cast<std::uint32_t>(number);
    thread.sleep_where = where;
    world.enabled &= ~bit(world.current);
    other.joiners |= bit(world.current);
  }
  return choose();
}

void join(int number, Where where) {
  Thread& thread = me();
  thread.sleep = Sleep::none;
  const std::uint32_t now = !is_traced() ? 0 : note_now([=] {
    return Event{0, "join", "thread", static_cast<std::uint32_t>(number), "", "", where, 0, 0, ""};
  });
  static_cast<void>(now);
  learn_all(thread, world.threads[number]);
}

int this_thread_id() noexcept { return world.is_running ? world.current : 0; }

void* local(const void* key, void* (*make)(), void (*end)(void*)) {
  static PlainVector<Local> outside_locals;
  PlainVector<Local>& locals = world.is_running ? me().locals : outside_locals;
  for (const Local& local : locals)
    if (local.key == key) return local.value;
  void* const value = make();
  locals.push_back({key, value, end});
  return value;
}

}  // namespace testkit::explore
