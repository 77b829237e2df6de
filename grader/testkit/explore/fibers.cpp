// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "fibers.hpp"

#include <cxxabi.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <cstdlib>

#include "threads.hpp"

extern "C" {
[[gnu::weak]] void __asan_handle_no_return();
[[gnu::weak]] std::uintptr_t __asan_stack_malloc_0(std::uintptr_t size);
[[gnu::weak]] void __asan_stack_free_0(std::uintptr_t frame, std::uintptr_t size);
}

namespace testkit::explore {
namespace {

[[maybe_unused]] const unsigned long processor_abilities = ::getauxval(AT_HWCAP2);

// No fiber returns from its first function, so each leaves frames in its fake stack. Once that is
// full, each call searches all of it, and a frame that finds no room is not watched. After
// __asan_handle_no_return, the next allocation frees all frames below itself, so it is made here.
void release_left_frames() {
  constexpr std::uintptr_t frame_size = 64;
  __asan_handle_no_return();
  const std::uintptr_t frame = __asan_stack_malloc_0(frame_size);
  if (frame != 0) __asan_stack_free_0(frame, frame_size);
}

// For AddressSanitizer, on the new stack. Only the first thread is entered from home.
void enter_watched() {
  const bool is_first = world.current == 0;
  __sanitizer_finish_switch_fiber(me().stack.fake_stack, is_first ? &home_stack.bottom : nullptr,
                                  is_first ? &home_stack.size : nullptr);
  release_left_frames();
}

// One mapping each, its lowest page out of bounds.
void map_stack(Stack& stack, int number) {
  const std::size_t offset = static_cast<std::size_t>(number) * stack_size;
  void* const memory = map_region(Region::stacks, offset, stack_size);
  ::mprotect(memory, page, PROT_NONE);
  stack.bottom = memory;
  stack.size = stack_size;
  stack.room = stack_size - page - static_cast<std::size_t>(number) * stacks_apart;
  stack.top = static_cast<char*>(memory) + page + stack.room;
}

}  // namespace

Stack home_stack;
Exceptions* const exceptions = reinterpret_cast<Exceptions*>(abi::__cxa_get_globals());

void* map_region(Region region, std::size_t offset, std::size_t size) {
  const std::uintptr_t wish =
      0x2000'0000'0000 + (static_cast<std::uintptr_t>(region) << 32) + offset;
  const int kind = MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE;
  void* const memory = ::mmap(reinterpret_cast<void*>(wish), size, PROT_READ | PROT_WRITE,
                              region == Region::arena ? kind : kind | MAP_STACK, -1, 0);
  if (memory == MAP_FAILED) std::abort();
  return memory;
}

// Linux allows the instruction since 5.9, and says so (Documentation/arch/x86/x86_64/fsgs.rst).
[[gnu::noinline]] void set_thread_pointer([[maybe_unused]] void* pointer) {
#ifdef __x86_64__
  constexpr unsigned long has_fsgsbase = 2;
  constexpr long set_fs = 0x1002;
  long call = SYS_arch_prctl;
  if ((processor_abilities & has_fsgsbase) != 0)
    asm volatile("wrfsbase %0" : : "r"(pointer) : "memory");
  else
    asm volatile("syscall" : "+a"(call) : "D"(set_fs), "S"(pointer) : "rcx", "r11", "memory");
#endif
}

void clean_stacks() {
  if (world.threads[0].stack.bottom == nullptr)
    for (int i = 0; i < threads_max; ++i) map_stack(world.threads[i].stack, i);
  if (__asan_unpoison_memory_region == nullptr) return;
  for (int i = 0; i < world.thread_count; ++i) {
    Stack& stack = world.threads[i].stack;
    __asan_unpoison_memory_region(stack.top - stack.room, stack_size - page);
  }
}

[[gnu::cold, gnu::noinline]] Turn turn_watched(Thread& from, Thread& next) {
  __sanitizer_start_switch_fiber(&from.stack.fake_stack, next.stack.bottom, next.stack.size);
  return {&from.place, &next.place};
}

void note_arrival() { __sanitizer_finish_switch_fiber(me().stack.fake_stack, nullptr, nullptr); }

void enter() {
  if (world.current == 0 && me().thread_pointer != nullptr) set_thread_pointer(me().thread_pointer);
  if (__sanitizer_finish_switch_fiber != nullptr) enter_watched();
  run_thread();
}

bool is_on_a_stack(const void* address) {
  for (const Thread& thread : world.threads) {
    const auto* const bottom = static_cast<const char*>(thread.stack.bottom);
    if (bottom != nullptr && address >= bottom && address < bottom + stack_size) return true;
  }
  return false;
}

void go_home() {
  if (world.home_pointer != nullptr) set_thread_pointer(world.home_pointer);
  if (__sanitizer_start_switch_fiber != nullptr)
    __sanitizer_start_switch_fiber(&me().stack.fake_stack, home_stack.bottom, home_stack.size);
  leave_for(world.home);
}

#if !defined(__x86_64__) || defined(PATINA_BOOST_JUMP)

void jump(Place& from, const Place& to) {
  note_left(boost::context::detail::jump_fcontext(to, &from));
}

#endif

}  // namespace testkit::explore
