// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Thread-local storage for fibers. The C library lays it out only for its own threads, so each
// fiber borrows that of a *donor*: a thread of the system that sleeps for ever. A switch between
// fibers then also changes the processor's thread pointer, and `thread_local`, errno and
// pthread_self() are the fiber's own.
//
// Interface:
//   has_thread_storage     is that possible on this processor?
//   prepare_storage()      before an exploration
//   reset_storage(thread)  its thread-local variables get their initial values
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
  pid_t number;  // the kernel's
};

void prepare_storage();
void reset_storage(int thread);
const Donor& donor_of(int thread);

}  // namespace testkit::explore
