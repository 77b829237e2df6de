// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Thread-local storage for fibers. The C library sets up such storage only for its own threads, so
// each fiber borrows the storage of a *donor*: an OS thread that sleeps for ever. A switch between
// fibers also changes the processor's thread pointer. So each fiber has its own `thread_local`
// variables, errno and pthread_self().
//
// Interface:
//   has_thread_storage     true iff this technique is supported on this processor
//   prepare_storage()      starts the donors; call it before an exploration
//   reset_storage(thread)  gives the thread's thread-local variables their initial values
//   donor_of(thread)
// Thread rule: one exploration at a time.
#pragma once

#include <pthread.h>
#include <sys/types.h>

namespace testkit::explore {

#ifdef __x86_64__
inline constexpr bool has_thread_storage = true;
#else
inline constexpr bool has_thread_storage = false;
#endif

struct Donor {
  pthread_t id;
  pid_t number;  // the kernel's thread id, from gettid()
};

void prepare_storage();
void reset_storage(int thread);
const Donor& donor_of(int thread);

}  // namespace testkit::explore
