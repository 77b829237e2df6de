// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// All explored threads share one OS thread, so a call that waits for a file descriptor would block
// them all. These wrappers poll and yield instead. The explorer cannot track synchronisation
// through the kernel, so it marks the result as incomplete (Gap::system_call).
#include <fcntl.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include "time.hpp"

using namespace testkit::explore;

extern "C" int __real_poll(pollfd*, nfds_t, int);

namespace {

// `look` polls without blocking, and returns 0 if nothing is ready. A negative timeout is infinite.
template <class Look>
int await_ready(int timeout_ms, const void* caller, Look look) {
  note_gap(Gap::system_call);
  note_caller(caller);
  int ready = look();
  if (ready == 0 && timeout_ms > 0) {
    sleep_until(deadline_in({0, std::int64_t{timeout_ms} * 1'000'000}), Where());
    return look();
  }
  for (; ready == 0 && timeout_ms < 0; ready = look()) yield("yield", Where());
  return ready;
}

void await_readable(int descriptor, bool blocks, const void* caller) {
  if (!is_watched()) return;
  pollfd wanted{descriptor, POLLIN, 0};
  blocks = blocks && (::fcntl(descriptor, F_GETFL) & O_NONBLOCK) == 0;
  await_ready(blocks ? -1 : 0, caller, [&] { return __real_poll(&wanted, 1, 0); });
}

}  // namespace

extern "C" {

int __wrap_poll(pollfd* wanted, nfds_t count, int timeout_ms) {
  if (!is_watched()) return __real_poll(wanted, count, timeout_ms);
  return await_ready(timeout_ms, PATINA_CALLER, [=] { return __real_poll(wanted, count, 0); });
}

int __real_epoll_wait(int, epoll_event*, int, int);
int __wrap_epoll_wait(int epoll, epoll_event* ready, int count, int timeout_ms) {
  if (!is_watched()) return __real_epoll_wait(epoll, ready, count, timeout_ms);
  return await_ready(timeout_ms, PATINA_CALLER,
                     [=] { return __real_epoll_wait(epoll, ready, count, 0); });
}

ssize_t __real_read(int, void*, std::size_t);
ssize_t __wrap_read(int descriptor, void* buffer, std::size_t size) {
  await_readable(descriptor, true, PATINA_CALLER);
  return __real_read(descriptor, buffer, size);
}

ssize_t __real_recv(int, void*, std::size_t, int);
ssize_t __wrap_recv(int descriptor, void* buffer, std::size_t size, int flags) {
  await_readable(descriptor, (flags & MSG_DONTWAIT) == 0, PATINA_CALLER);
  return __real_recv(descriptor, buffer, size, flags);
}

}  // extern "C"
