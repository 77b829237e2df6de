// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Replaces POSIX mutexes, read-write locks and spin locks. The real object is never locked. It is
// read only to find out its kind, such as recursive.
#include <pthread.h>

#include <algorithm>
#include <cerrno>

#include "../objects.hpp"
#include "../schedule.hpp"
#include "shadows.hpp"
#include "time.hpp"

using namespace testkit::explore;

namespace {

// What happens if a thread locks a lock that it already holds: it is a bug in the program
// (`misuse`), the lock counts one more hold (`counts`), or the call returns EDEADLK (`error`).
enum class Again { misuse, counts, error };

struct Request {
  const volatile void* place;
  Share share;
  Again again;
  const void* caller;
};

Request request_of(pthread_mutex_t* mutex, const void* caller) {
  const int kind = mutex->__data.__kind & 3;
  const Again again = kind == PTHREAD_MUTEX_RECURSIVE    ? Again::counts
                      : kind == PTHREAD_MUTEX_ERRORCHECK ? Again::error
                                                         : Again::misuse;
  return {mutex, Share::exclusive, again, caller};
}
Request request_of(pthread_spinlock_t* lock, const void* caller) {
  return {lock, Share::exclusive, Again::misuse, caller};
}
Request request_of(pthread_rwlock_t* lock, const void* caller) {
  return {lock, Share::exclusive, Again::misuse, caller};
}
Request shared_request_of(pthread_rwlock_t* lock, const void* caller) {
  return {lock, Share::shared, Again::counts, caller};
}

bool owns(const Shadow& shadow) {
  return world.locks[index_of(shadow.lock, Where())].owner == world.current;
}

// A lock call with a deadline tries only once. That loses no behaviour, because the search also
// explores the schedules in which this one try happens later.
int acquire(const Request& request, Nanoseconds deadline, int refusal) {
  Shadow& shadow = lock_at(request.place, request.caller);
  int& holds = shadow.holds[world.current];
  const bool waits = deadline == Nanoseconds::max();
  if (holds > 0 && request.again == Again::counts &&
      owns(shadow) == (request.share != Share::shared))
    return ++holds, 0;
  if (holds > 0 && waits && request.again == Again::error) return EDEADLK;
  if (waits) {
    lock_acquire(shadow.lock, request.share, Where());
  } else if (holds > 0 || !lock_try(shadow.lock, request.share, Where())) {
    world.now = std::max(world.now, deadline);
    return refusal;
  }
  use_memory(request.place, 1, Act::atomic_read, request.caller);
  holds = 1;
  return 0;
}

int release_request(const Request& request) {
  use_memory(request.place, 1, Act::atomic_read, request.caller);
  Shadow& shadow = lock_at(request.place, request.caller);
  int& holds = shadow.holds[world.current];
  if (holds == 0 && request.again != Again::misuse) return EPERM;
  if (--holds > 0) return 0;
  lock_release(shadow.lock, holds == 0 && !owns(shadow) ? Share::shared : Share::exclusive,
               Where());
  return 0;
}

}  // namespace

#define PATINA_LOCK(name, Type, request)                                 \
  int name(Type* lock) noexcept {                                        \
    if (!is_watched()) return PATINA_NEXT(name)(lock);                   \
    return acquire(request(lock, PATINA_CALLER), Nanoseconds::max(), 0); \
  }
#define PATINA_TRY_LOCK(name, Type, request)                             \
  int name(Type* lock) noexcept {                                        \
    if (!is_watched()) return PATINA_NEXT(name)(lock);                   \
    return acquire(request(lock, PATINA_CALLER), Nanoseconds(0), EBUSY); \
  }
#define PATINA_TIMED_LOCKS(timed, clocked, Type, request)                                        \
  int timed(Type* lock, const timespec* time) noexcept {                                         \
    if (!is_watched()) return PATINA_NEXT(timed)(lock, time);                                    \
    return acquire(request(lock, PATINA_CALLER), deadline_at(CLOCK_REALTIME, *time), ETIMEDOUT); \
  }                                                                                              \
  int clocked(Type* lock, clockid_t clock, const timespec* time) noexcept {                      \
    if (!is_watched()) return PATINA_NEXT(clocked)(lock, clock, time);                           \
    return acquire(request(lock, PATINA_CALLER), deadline_at(clock, *time), ETIMEDOUT);          \
  }
#define PATINA_UNLOCK(name, Type)                            \
  int name(Type* lock) noexcept {                            \
    if (!is_watched()) return PATINA_NEXT(name)(lock);       \
    return release_request(request_of(lock, PATINA_CALLER)); \
  }
#define PATINA_INIT(name, Type, Setting)                       \
  int name(Type* lock, Setting setting) noexcept {             \
    use_memory(lock, sizeof *lock, Act::write, PATINA_CALLER); \
    return PATINA_NEXT(name)(lock, setting);                   \
  }

extern "C" {

PATINA_INIT(pthread_mutex_init, pthread_mutex_t, const pthread_mutexattr_t*)
PATINA_LOCK(pthread_mutex_lock, pthread_mutex_t, request_of)
PATINA_TRY_LOCK(pthread_mutex_trylock, pthread_mutex_t, request_of)
PATINA_TIMED_LOCKS(pthread_mutex_timedlock, pthread_mutex_clocklock, pthread_mutex_t, request_of)
PATINA_UNLOCK(pthread_mutex_unlock, pthread_mutex_t)

PATINA_INIT(pthread_spin_init, pthread_spinlock_t, int)
PATINA_LOCK(pthread_spin_lock, pthread_spinlock_t, request_of)
PATINA_TRY_LOCK(pthread_spin_trylock, pthread_spinlock_t, request_of)
PATINA_UNLOCK(pthread_spin_unlock, pthread_spinlock_t)

PATINA_INIT(pthread_rwlock_init, pthread_rwlock_t, const pthread_rwlockattr_t*)
PATINA_LOCK(pthread_rwlock_wrlock, pthread_rwlock_t, request_of)
PATINA_LOCK(pthread_rwlock_rdlock, pthread_rwlock_t, shared_request_of)
PATINA_TRY_LOCK(pthread_rwlock_trywrlock, pthread_rwlock_t, request_of)
PATINA_TRY_LOCK(pthread_rwlock_tryrdlock, pthread_rwlock_t, shared_request_of)
PATINA_TIMED_LOCKS(pthread_rwlock_timedwrlock, pthread_rwlock_clockwrlock, pthread_rwlock_t,
                   request_of)
PATINA_TIMED_LOCKS(pthread_rwlock_timedrdlock, pthread_rwlock_clockrdlock, pthread_rwlock_t,
                   shared_request_of)
PATINA_UNLOCK(pthread_rwlock_unlock, pthread_rwlock_t)

int pthread_mutex_destroy(pthread_mutex_t* mutex) noexcept {
  if (!is_watched()) return PATINA_NEXT(pthread_mutex_destroy)(mutex);
  lock_destroyed(lock_at(mutex, PATINA_CALLER).lock);
  use_memory(mutex, 1, Act::write, PATINA_CALLER);
  return 0;
}

}  // extern "C"
