// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Replaces POSIX threads. pthread_create makes a fiber, which uses the pthread_t of its donor
// thread (see storage.hpp).
#include <pthread.h>
#include <sched.h>
#include <sys/sysinfo.h>

#include "interpose.hpp"
#include "storage.hpp"

using namespace testkit::explore;

namespace {

struct Start {
  void* (*body)(void*);
  void* argument;
};

void* thread_results[threads_max];

void run_pthread(void* room) {
  const Start start = *static_cast<const Start*>(room);
  void* const result = start.body(start.argument);
  thread_results[world.current] = result;
  end_thread();
}

int fiber_of(pthread_t id) {
  for (int i = 0; i < world.thread_count; ++i)
    if (donor_of(i).id == id) return i;
  misused("this thread was not started in the explored test: start it there", Where());
}

}  // namespace

extern "C" {

int pthread_create(pthread_t* id, const pthread_attr_t* attributes, void* (*body)(void*),
                   void* argument) noexcept {
  if (!is_watched()) return PATINA_NEXT(pthread_create)(id, attributes, body, argument);
  if (!has_thread_storage)
    misused("on this processor the explorer runs only the threads of testkit/model.hpp", Where());
  const int thread = spawn(run_pthread, new (next_room()) Start{body, argument});
  *id = donor_of(thread).id;
  await_turn(start_point(thread));
  return 0;
}

int pthread_join(pthread_t id, void** result) {
  if (!is_watched()) return PATINA_NEXT(pthread_join)(id, result);
  const int thread = fiber_of(id);
  await_turn(join_point(thread, Where()));
  join(thread, Where());
  if (result != nullptr) *result = thread_results[thread];
  return 0;
}

int pthread_detach(pthread_t id) noexcept {
  if (!is_watched()) return PATINA_NEXT(pthread_detach)(id);
  fiber_of(id);
  return 0;
}

// The thread's stack is not unwound.
void pthread_exit(void* result) {
  if (is_watched()) {
    thread_results[world.current] = result;
    end_thread();
  }
  PATINA_NEXT(pthread_exit)(result);
  __builtin_unreachable();
}

int pthread_cancel(pthread_t id) {
  if (is_watched()) misused("the explorer can't cancel a thread: let it end by itself", Where());
  return PATINA_NEXT(pthread_cancel)(id);
}

int sched_yield() noexcept {
  if (!is_watched()) return PATINA_NEXT(sched_yield)();
  note_caller(PATINA_CALLER);
  yield("yield", Where());
  return 0;
}

// std::thread::hardware_concurrency() calls this. The fixed result makes a test behave the same on
// every machine.
int get_nprocs() noexcept { return is_watched() ? 2 : PATINA_NEXT(get_nprocs)(); }

}  // extern "C"
