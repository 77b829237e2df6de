// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "statics.hpp"

#include <cxxabi.h>
#include <pthread.h>

#include <algorithm>
#include <cerrno>
#include <climits>

#include "../heap.hpp"
#include "../spinning.hpp"
#include "../views.hpp"
#include "shadows.hpp"

using namespace testkit::explore;

namespace {

constexpr pthread_once_t once_done = 2;  // glibc's __PTHREAD_ONCE_DONE

testkit::PlainVector<Local> static_destructors;
testkit::PlainVector<pthread_key_t> keys_of_execution;
void (*key_destructors[PTHREAD_KEYS_MAX])(void*);
// While this thread initialises a local static in uninstrumented code, this points to that static's
// guard variable. If such initialisations nest, it points to the outermost guard.
constinit thread_local const void* foreign_guard = nullptr;

class Exclusive {
 public:
  Exclusive(const void* place, const void* caller) : lock_(lock_at(place, caller).lock) {
    lock_acquire(lock_, Share::exclusive, Where());
  }
  Exclusive(const Exclusive&) = delete;
  Exclusive& operator=(const Exclusive&) = delete;
  ~Exclusive() { lock_release(lock_, Share::exclusive, Where()); }

 private:
  const Lock& lock_;
};

// Destroys the statics as exit() would, but first waits until the other threads are idle, since
// they may still use statics. It cannot wait until they end: the threads of a static thread pool
// end only when the pool is destroyed.
void destroy_statics(void*) {
  await_quiescence();
  for (int i = 1; i < world.thread_count; ++i) learn_all(me(), world.threads[i]);
  while (!static_destructors.empty()) {
    const Local last = static_destructors.back();
    static_destructors.pop_back();
    last.end(last.value);
  }
}

void unlock_guard(const void* guard, const void* caller) {
  lock_release(lock_at(guard, caller).lock, Share::exclusive, Where());
}

void leave_foreign_guard(const void* guard) {
  if (foreign_guard != guard) return;
  foreign_guard = nullptr;
  --testkit::arena_pauses;
}

auto specific_of(pthread_key_t key) {
  return std::find_if(me().locals.begin(), me().locals.end(),
                      [key](const Local& local) { return local.key == &key_destructors[key]; });
}

}  // namespace

void testkit::explore::forget_statics() {
  static_destructors.clear();
  for (const pthread_key_t key : keys_of_execution) ::pthread_key_delete(key);
  keys_of_execution.clear();
}

// The compiler loads the guard's first byte atomically just before this call (Itanium C++ ABI,
// 3.3.3). In instrumented code, that load creates a shadow. So has_shadow() tells whether the
// static belongs to instrumented code.
int abi::__cxa_guard_acquire(__guard* guard) {
  if (is_watched() && has_shadow(guard, Role::atomic)) {
    lock_acquire(lock_at(guard, PATINA_CALLER).lock, Share::exclusive, Where());
    if (*reinterpret_cast<const char*>(guard) == 0) return 1;
    unlock_guard(guard, PATINA_CALLER);
    return 0;
  }
  const bool is_foreign = is_watched();
  const int is_first = [guard] {
    const testkit::OutsideArena outside;
    return PATINA_NEXT_AS(int (*)(__guard*), __cxa_guard_acquire)(guard);
  }();
  if (is_first != 0 && is_foreign) foreign_guard = guard, ++testkit::arena_pauses;
  return is_first;
}

void abi::__cxa_guard_release(__guard* guard) noexcept {
  if (!is_watched()) {
    PATINA_NEXT_AS(void (*)(__guard*), __cxa_guard_release)(guard);
    return leave_foreign_guard(guard);
  }
  AtomicAt{guard, 1, PATINA_CALLER}.store(1, Order::release);
  unlock_guard(guard, PATINA_CALLER);
}

void abi::__cxa_guard_abort(__guard* guard) noexcept {
  if (!is_watched()) {
    PATINA_NEXT_AS(void (*)(__guard*), __cxa_guard_abort)(guard);
    return leave_foreign_guard(guard);
  }
  unlock_guard(guard, PATINA_CALLER);
}

extern "C" {

int __real___cxa_atexit(void (*)(void*), void*, void*);
int __wrap___cxa_atexit(void (*destroy)(void*), void* object, void* library) {
  if (!is_watched()) return __real___cxa_atexit(destroy, object, library);
  // A thread's `locals` are destroyed from back to front. Inserting destroy_statics at the front
  // makes it run last.
  testkit::PlainVector<Local>& locals = world.threads[0].locals;
  if (static_destructors.empty())
    locals.insert(locals.begin(), {&static_destructors, nullptr, destroy_statics});
  static_destructors.push_back({nullptr, object, destroy});
  return 0;
}

int __real___cxa_thread_atexit(void (*)(void*), void*, void*);
int __wrap___cxa_thread_atexit(void (*destroy)(void*), void* object, void* library) {
  if (!is_explored_thread) return __real___cxa_thread_atexit(destroy, object, library);
  me().locals.push_back({nullptr, object, destroy});
  return 0;
}

int pthread_once(pthread_once_t* once, void (*initialise)()) {
  if (!is_watched()) return PATINA_NEXT(pthread_once)(once, initialise);
  if (!is_in_program(PATINA_CALLER)) {
    const testkit::OutsideArena outside;
    return PATINA_NEXT(pthread_once)(once, initialise);
  }
  if (*once == once_done && !has_shadow(once, Role::lock)) return 0;
  const Exclusive exclusive(once, PATINA_CALLER);
  use_memory(once, sizeof *once, Act::atomic_write, PATINA_CALLER);
  if (*once != once_done) initialise();
  *once = once_done;
  return 0;
}

int pthread_key_create(pthread_key_t* key, void (*destroy)(void*)) noexcept {
  use_memory(key, sizeof *key, Act::write, PATINA_CALLER);
  if (const int error = PATINA_NEXT(pthread_key_create)(key, destroy); error != 0) return error;
  key_destructors[*key] = destroy;
  if (is_watched()) keys_of_execution.push_back(*key);
  return 0;
}

int pthread_key_delete(pthread_key_t key) noexcept {
  if (!is_watched()) return PATINA_NEXT(pthread_key_delete)(key);
  if (key >= PTHREAD_KEYS_MAX) return EINVAL;
  for (int i = 0; i < world.thread_count; ++i)
    std::erase_if(world.threads[i].locals,
                  [key](const Local& local) { return local.key == &key_destructors[key]; });
  return 0;
}

void* pthread_getspecific(pthread_key_t key) noexcept {
  if (!is_explored_thread || key >= PTHREAD_KEYS_MAX) return PATINA_NEXT(pthread_getspecific)(key);
  const auto found = specific_of(key);
  return found == me().locals.end() ? nullptr : found->value;
}

// As in glibc, these values are destroyed after the thread's thread_local variables.
int pthread_setspecific(pthread_key_t key, const void* value) noexcept {
  if (!is_explored_thread || key >= PTHREAD_KEYS_MAX)
    return PATINA_NEXT(pthread_setspecific)(key, value);
  testkit::PlainVector<Local>& locals = me().locals;
  if (const auto found = specific_of(key); found != locals.end()) locals.erase(found);
  if (value == nullptr) return 0;
  void (*const keep)(void*) = [](void*) {};
  const auto destroy = key_destructors[key] != nullptr ? key_destructors[key] : keep;
  locals.insert(locals.begin(), {&key_destructors[key], const_cast<void*>(value), destroy});
  return 0;
}

}  // extern "C"
