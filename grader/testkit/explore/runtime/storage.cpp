// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "storage.hpp"

#include <link.h>
#include <semaphore.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "../fibers.hpp"
#include "interpose.hpp"

namespace testkit::explore {
namespace {

// glibc puts a thread's thread-local storage at the top of its stack.
constexpr std::size_t donor_stack_size = std::size_t{16} << 20;

// The thread-local variables of the program or of one library.
struct Segment {
  char* memory;
  const void* image;
  std::size_t image_size;
  std::size_t size;
};

struct Storage {
  Donor donor{};
  bool* is_explored = nullptr;
  PlainVector<Segment> segments;
  sem_t is_ready{};
};
Storage storages[threads_max];

// Records the thread-local segment of one module. It skips the C library's segment (the one with
// errno), whose variables, such as malloc's caches, must not be reset.
int take_segment(dl_phdr_info* info, std::size_t, void* data) {
  for (int i = 0; i < info->dlpi_phnum; ++i) {
    const auto& part = info->dlpi_phdr[i];
    auto* const memory = static_cast<char*>(info->dlpi_tls_data);
    if (part.p_type != PT_TLS || memory == nullptr) continue;
    const auto* const error = reinterpret_cast<const char*>(&errno);
    if (error >= memory && error < memory + part.p_memsz) continue;
    const auto* const image = reinterpret_cast<const void*>(info->dlpi_addr + part.p_vaddr);
    static_cast<Storage*>(data)->segments.push_back({memory, image, part.p_filesz, part.p_memsz});
  }
  return 0;
}

// The body of a donor thread, which has all signals blocked. It sleeps in a raw ppoll system call,
// because pause() would write to glibc's control block for this thread, which a fiber now uses.
void* donate(void* data) {
  Storage& storage = *static_cast<Storage*>(data);
  const auto call = PATINA_NEXT(syscall);
  storage.donor = {::pthread_self(), ::gettid()};
  storage.is_explored = &is_explored_thread;
  ::dl_iterate_phdr(take_segment, &storage);
  ::sem_post(&storage.is_ready);
  for (;;) call(SYS_ppoll, nullptr, 0, nullptr, nullptr, 0);
}

void start_donor(int thread) {
  Storage& storage = storages[thread];
  const std::size_t offset = static_cast<std::size_t>(thread) * donor_stack_size;
  pthread_attr_t attributes;
  sigset_t all;
  ::sigfillset(&all);
  ::sem_init(&storage.is_ready, 0, 0);
  ::pthread_attr_init(&attributes);
  ::pthread_attr_setsigmask_np(&attributes, &all);
  ::pthread_attr_setstack(&attributes, map_region(Region::storage, offset, donor_stack_size),
                          donor_stack_size);
  pthread_t id{};
  if (const int error = ::pthread_create(&id, &attributes, donate, &storage); error != 0) {
    std::fprintf(stderr, "The explorer needs %d threads of the system: %s. Raise ulimit -u.\n",
                 threads_max, std::strerror(error));
    std::abort();
  }
  ::pthread_attr_destroy(&attributes);
  while (::sem_wait(&storage.is_ready) != 0) continue;
  // On x86-64, a pthread_t has the same value as the thread pointer.
  world.threads[thread].thread_pointer = reinterpret_cast<void*>(id);
}

}  // namespace

void prepare_storage() {
  if (!has_thread_storage) return;
  world.home_pointer = reinterpret_cast<void*>(::pthread_self());
  for (int i = 0; i < threads_max; ++i)
    if (world.threads[i].thread_pointer == nullptr) start_donor(i);
}

void reset_storage(int thread) {
  if (!has_thread_storage) return;
  const Storage& storage = storages[thread];
  for (const Segment& segment : storage.segments) {
    std::memcpy(segment.memory, segment.image, segment.image_size);
    std::memset(segment.memory + segment.image_size, 0, segment.size - segment.image_size);
  }
  *storage.is_explored = true;
}

const Donor& donor_of(int thread) { return storages[thread].donor; }

}  // namespace testkit::explore
