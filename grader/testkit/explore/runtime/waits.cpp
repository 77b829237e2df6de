// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Replaces POSIX condition variables, semaphores and barriers, and Linux's futexes. libstdc++
// builds its futures, latches, barriers, semaphores and atomic waits from these.
#include <linux/futex.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstdarg>

#include "shadows.hpp"
#include "storage.hpp"
#include "time.hpp"

using namespace testkit::explore;

namespace {

int fail_with(int error) { return errno = error, -1; }

int wait_on(pthread_cond_t* condition, pthread_mutex_t* mutex, Nanoseconds deadline,
            const void* caller) {
  const Lock& lock = lock_at(mutex, caller).lock;
  const Condition& shadow = condition_at(condition, caller).condition;
  return condition_wait(shadow, lock, deadline, Where()) ? 0 : ETIMEDOUT;
}

// glibc keeps the value of a semaphore in its first four bytes. For sem_trywait, `error` is EAGAIN,
// and this function does not wait.
int take_one(sem_t* semaphore, Nanoseconds deadline, int error, const void* caller) {
  const AtomicAt value{semaphore, 4, caller};
  while (value.change("sem_wait", Order::acquire, [](Bits n) { return n > 0 ? n - 1 : n; }) == 0)
    if (error == EAGAIN || !value.sleep(0, deadline)) return fail_with(error);
  return 0;
}

// The first fields of glibc's struct pthread_barrier.
struct Barrier {
  unsigned arrived;
  unsigned round;
  unsigned count;
};

long futex(const long* arguments, const void* caller) {
  const AtomicAt word{reinterpret_cast<void*>(arguments[0]), 4, caller};
  const int command = static_cast<int>(arguments[1]) & FUTEX_CMD_MASK;
  const auto value = static_cast<std::uint32_t>(arguments[2]);
  if (command == FUTEX_WAKE || command == FUTEX_WAKE_BITSET) return word.wake(value > 1), 0;
  if (command != FUTEX_WAIT && command != FUTEX_WAIT_BITSET)
    misused("the explorer knows only the futex operations that wait and wake", Where());
  const auto* const time = reinterpret_cast<const timespec*>(arguments[3]);
  const bool is_calendar = (arguments[1] & FUTEX_CLOCK_REALTIME) != 0;
  Nanoseconds deadline = Nanoseconds::max();
  if (time != nullptr && command == FUTEX_WAIT)
    deadline = deadline_in(*time);
  else if (time != nullptr)
    deadline = deadline_at(is_calendar ? CLOCK_REALTIME : CLOCK_MONOTONIC, *time);
  return word.sleep(value, deadline) ? 0 : fail_with(ETIMEDOUT);
}

}  // namespace

extern "C" {

int pthread_cond_wait(pthread_cond_t* condition, pthread_mutex_t* mutex) {
  if (!is_watched()) return PATINA_NEXT(pthread_cond_wait)(condition, mutex);
  return wait_on(condition, mutex, Nanoseconds::max(), PATINA_CALLER);
}

int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                           const timespec* time) {
  if (!is_watched()) return PATINA_NEXT(pthread_cond_timedwait)(condition, mutex, time);
  const bool is_monotonic = (condition->__data.__wrefs & 2) != 0;  // glibc's flag for the clock
  const Nanoseconds deadline = deadline_at(is_monotonic ? CLOCK_MONOTONIC : CLOCK_REALTIME, *time);
  return wait_on(condition, mutex, deadline, PATINA_CALLER);
}

int pthread_cond_clockwait(pthread_cond_t* condition, pthread_mutex_t* mutex, clockid_t clock,
                           const timespec* time) {
  if (!is_watched()) return PATINA_NEXT(pthread_cond_clockwait)(condition, mutex, clock, time);
  return wait_on(condition, mutex, deadline_at(clock, *time), PATINA_CALLER);
}

int pthread_cond_signal(pthread_cond_t* condition) noexcept {
  if (!is_watched()) return PATINA_NEXT(pthread_cond_signal)(condition);
  condition_notify(condition_at(condition, PATINA_CALLER).condition, false, Where());
  return 0;
}

int pthread_cond_broadcast(pthread_cond_t* condition) noexcept {
  if (!is_watched()) return PATINA_NEXT(pthread_cond_broadcast)(condition);
  condition_notify(condition_at(condition, PATINA_CALLER).condition, true, Where());
  return 0;
}

int pthread_cond_destroy(pthread_cond_t* condition) noexcept {
  if (!is_watched()) return PATINA_NEXT(pthread_cond_destroy)(condition);
  const Condition& shadow = condition_at(condition, PATINA_CALLER).condition;
  condition_destroyed(shadow);
  shadow.handle.epoch = 0;
  return 0;
}

int sem_init(sem_t* semaphore, int is_shared, unsigned value) noexcept {
  use_memory(semaphore, sizeof *semaphore, Act::write, PATINA_CALLER);
  return PATINA_NEXT(sem_init)(semaphore, is_shared, value);
}

int sem_post(sem_t* semaphore) noexcept {
  if (!is_watched()) return PATINA_NEXT(sem_post)(semaphore);
  const AtomicAt value{semaphore, 4, PATINA_CALLER};
  value.change("sem_post", Order::release, [](Bits n) { return n + 1; });
  value.wake(false);
  return 0;
}

int sem_wait(sem_t* semaphore) {
  if (!is_watched()) return PATINA_NEXT(sem_wait)(semaphore);
  return take_one(semaphore, Nanoseconds::max(), ETIMEDOUT, PATINA_CALLER);
}

int sem_trywait(sem_t* semaphore) noexcept {
  if (!is_watched()) return PATINA_NEXT(sem_trywait)(semaphore);
  return take_one(semaphore, Nanoseconds(0), EAGAIN, PATINA_CALLER);
}

int sem_timedwait(sem_t* semaphore, const timespec* time) {
  if (!is_watched()) return PATINA_NEXT(sem_timedwait)(semaphore, time);
  return take_one(semaphore, deadline_at(CLOCK_REALTIME, *time), ETIMEDOUT, PATINA_CALLER);
}

int sem_clockwait(sem_t* semaphore, clockid_t clock, const timespec* time) {
  if (!is_watched()) return PATINA_NEXT(sem_clockwait)(semaphore, clock, time);
  return take_one(semaphore, deadline_at(clock, *time), ETIMEDOUT, PATINA_CALLER);
}

int pthread_barrier_init(pthread_barrier_t* barrier, const pthread_barrierattr_t* attributes,
                         unsigned count) noexcept {
  use_memory(barrier, sizeof *barrier, Act::write, PATINA_CALLER);
  return PATINA_NEXT(pthread_barrier_init)(barrier, attributes, count);
}

// `arrived` and `round` are never reset. Each grows by `count` in each round of the barrier.
int pthread_barrier_wait(pthread_barrier_t* place) noexcept {
  if (!is_watched()) return PATINA_NEXT(pthread_barrier_wait)(place);
  const auto* const barrier = reinterpret_cast<const Barrier*>(place);
  const unsigned count = barrier->count;
  const AtomicAt arrived{&barrier->arrived, 4, PATINA_CALLER};
  const AtomicAt round{&barrier->round, 4, PATINA_CALLER};
  const Bits own = arrived.change("arrive", Order::acq_rel, [](Bits n) { return n + 1; }) + 1;
  if (own % count == 0) {
    round.store(own, Order::seq_cst);
    round.wake(true);
    return PTHREAD_BARRIER_SERIAL_THREAD;
  }
  for (Bits seen = 0; (seen = round.load(Order::seq_cst)) < own;)
    static_cast<void>(round.sleep(seen, Nanoseconds::max()));
  return 0;
}

int pthread_barrier_destroy(pthread_barrier_t* barrier) noexcept {
  return is_watched() ? 0 : PATINA_NEXT(pthread_barrier_destroy)(barrier);
}

long syscall(long number, ...) noexcept {
  long a[6];
  std::va_list list;
  va_start(list, number);
  // Like glibc's syscall(), this always reads six arguments, however many were passed.
  for (long& argument : a) argument = va_arg(list, long);
  va_end(list);
  if (is_watched() && number == SYS_futex) return futex(a, PATINA_CALLER);
  if (is_watched() && number == SYS_gettid) return donor_of(world.current).number;
  if (is_watched()) note_gap(Gap::system_call);
  return PATINA_NEXT(syscall)(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}

pid_t gettid() noexcept { return static_cast<pid_t>(syscall(SYS_gettid)); }

}  // extern "C"
