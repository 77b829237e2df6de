// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "heap.hpp"

#include <testkit/arena.hpp>

#include <cstdlib>
#include <cstring>
#include <new>

#include "fibers.hpp"
#include "memory.hpp"
#include "trace.hpp"

extern "C" {
extern const char __executable_start[], etext[];  // the linker defines them
[[gnu::weak]] void __asan_poison_memory_region(const volatile void* from, std::size_t size);
[[gnu::weak]] void __asan_unpoison_memory_region(const volatile void* from, std::size_t size);
}

namespace testkit::explore {
namespace {

constexpr std::size_t arena_size = std::size_t{64} << 20;  // touched pages alone cost memory
constexpr std::uint32_t in_use = 0xA110CA7E;
constexpr std::uint32_t freed = 0xDEADF4EE;
constexpr std::uint32_t reachable = 0x57A71C00;
constexpr unsigned char freed_byte = 0xDD;
constexpr std::uint64_t freed_word = freed_byte * (UINT64_MAX / 0xFF);

// Before each block, and before the padding that aligns it the one for the walk over all.
struct alignas(16) Header {
  std::uint32_t size;    // of the block, as asked for
  std::uint32_t stride;  // from this header to the next
  std::uint32_t state;
  std::uint32_t origin;  // 24 bits: its number; 8 bits: the thread that made it
  std::uint32_t number() const { return origin & 0xFFFFFF; }
  int thread() const { return static_cast<int>(origin >> 24); }
};
static_assert(sizeof(Header) == 16);

char* arena = nullptr;
std::size_t arena_end = 0;  // there is no room before the first allocation maps it
std::size_t arena_used = 0;
std::uint32_t block_count = 0;
std::uint32_t live = 0;

Header* header_at(std::size_t offset) { return reinterpret_cast<Header*>(arena + offset); }
Header* header_of(const void* block) {
  return reinterpret_cast<Header*>(const_cast<void*>(block)) - 1;
}

bool has_asan() { return __asan_poison_memory_region != nullptr; }

void map_arena() {
  arena = static_cast<char*>(map_region(Region::arena, 0, arena_size));
  arena_end = arena_size;
  if (has_asan()) __asan_poison_memory_region(arena, arena_size);
}

// Returns null if there is no room.
[[gnu::always_inline]] inline void* allocate(std::size_t size, std::size_t alignment) {
  std::size_t at = arena_used + sizeof(Header);
  if (alignment > sizeof(Header)) at = (at + alignment - 1) & ~(alignment - 1);
  const std::size_t offset = at - sizeof(Header);
  const std::size_t end = (at + size + 16 + 15) & ~std::size_t{15};  // 16: a gap that is no block's
  if (end > arena_end || size > arena_end) [[unlikely]]              // a huge size would wrap `end`
    return nullptr;
  if (offset != arena_used) {  // the padding becomes a freed block of no number
    Header* const padding = header_at(arena_used);
    *padding = {0, static_cast<std::uint32_t>(offset - arena_used), freed, 0};
  }
  const std::uint32_t origin = (++block_count & 0xFFFFFF) | static_cast<Mask>(world.current) << 24;
  *header_at(offset) = {static_cast<std::uint32_t>(size), static_cast<std::uint32_t>(end - offset),
                        in_use, origin};
  ++live;
  arena_used = end;
  return arena + at;
}

// The pattern goes by whole words: behind each block is a gap for what its last one has too much.
void fill(Header* header) {
  const std::size_t size = header->size;
  if (size > sizeof(Header)) {
    std::memset(header + 1, freed_byte, (size + 7) & ~std::size_t{7});
  } else {  // most blocks are this small, and a call would take longer
    const std::uint64_t words[2] = {freed_word, freed_word};
    std::memcpy(header + 1, words, sizeof words);
  }
}

bool is_intact(const Header* header) {
  const char* const bytes = reinterpret_cast<const char*>(header + 1);
  const std::size_t size = header->size;
  for (std::size_t i = 0; i < size; i += sizeof freed_word)
    if (std::memcmp(bytes + i, &freed_word, sizeof freed_word) != 0) return false;
  return true;
}

[[noreturn, gnu::cold, gnu::noinline]] void fail_free(const Header* header) {
  if (header->state != freed) fail(Kind::double_free, "what is freed was never allocated", Where());
  const OutsideArena outside;
  fail(Kind::double_free,
       "thread " + std::to_string(world.current) + " frees block " +
           std::to_string(header->number()) + " (" + std::to_string(header->size) +
           " bytes), which was freed already",
       Where());
}

// A shared library may have counted the block's owners with atomics that the explorer does not see.
void release(void* block, const void* caller) {
  Header* const header = header_of(block);
  if (header->state != in_use) fail_free(header);
  if (runtime != nullptr && is_in_program(caller))
    use_memory(block, header->size, Act::free, caller);
  header->state = freed;
  --live;
  if (has_asan())
    __asan_poison_memory_region(block, header->size);
  else
    fill(header);
}

}  // namespace

void reset_arena() {
  if (has_asan() && arena != nullptr && arena_used > 0)
    __asan_poison_memory_region(arena, arena_used);
  arena_used = 0;
  block_count = live = 0;
}

bool is_in_arena(const void* address) {
  return reinterpret_cast<std::uintptr_t>(address) - reinterpret_cast<std::uintptr_t>(arena) <
         arena_end;
}

void* arena_allocate(std::size_t size, std::size_t alignment) {
  if (arena == nullptr) map_arena();
  return allocate(size, alignment);
}

void arena_free(void* block, const void* caller) {
  if (world.is_running && is_explored_thread) release(block, caller);
}

std::size_t size_of_block(const void* block) { return header_of(block)->size; }

bool is_in_program(const void* code) { return code >= __executable_start && code < etext; }

// Conservative, as LeakSanitizer is: whatever looks like a pointer is one.
void keep_reachable(std::uintptr_t value) {
  if (!is_in_arena(reinterpret_cast<const void*>(value))) return;
  for (PlainVector<std::uintptr_t> open{value}; !open.empty();) {
    const std::size_t offset = open.back() - reinterpret_cast<std::uintptr_t>(arena);
    open.pop_back();
    if (offset >= arena_used) continue;
    std::size_t at = 0;
    while (at + header_at(at)->stride <= offset) at += header_at(at)->stride;
    Header* const header = header_at(at);
    if (header->state != in_use) continue;
    header->state = reachable;
    const auto* const values = reinterpret_cast<const std::uintptr_t*>(header + 1);
    open.insert(open.end(), values, values + header->size / sizeof value);
  }
}

std::uint32_t live_count() { return live; }

LiveBlocks live_blocks() {
  LiveBlocks found;
  for (std::size_t at = 0; at < arena_used; at += header_at(at)->stride) {
    const Header* const header = header_at(at);
    if (header->state != in_use) continue;
    if (found.count++ != 0) continue;
    found.first = header->number();
    found.first_size = header->size;
    found.first_thread = header->thread();
  }
  return found;
}

std::uint32_t written_after_free() {
  if (has_asan()) return 0;
  for (std::size_t at = 0; at < arena_used; at += header_at(at)->stride) {
    const Header* const header = header_at(at);
    if (header->state == freed && !is_intact(header)) return header->number();
  }
  return 0;
}

std::string print_address(const void* address) {
  if (address == nullptr) return "null";
  for (std::size_t at = 0; arena != nullptr && at < arena_used; at += header_at(at)->stride) {
    const Header* const header = header_at(at);
    const auto* const begin = reinterpret_cast<const char*>(header + 1);
    const auto* const here = static_cast<const char*>(address);
    if (here < begin || here > begin + header->size || header->number() == 0) continue;
    std::string name = "block " + std::to_string(header->number());
    if (here != begin) name += "+" + std::to_string(here - begin);
    return header->state == freed ? name + " (freed)" : name;
  }
  return "an address";
}

std::string print_raw(Bits bits, std::size_t size) {
  static constexpr char digits[] = "0123456789abcdef";
  std::string text = "0x";
  for (std::size_t i = 2 * size; i-- > 0;) {
    const auto digit = static_cast<unsigned>(bits >> (4 * i)) & 15U;
    if (digit != 0 || text.size() > 2 || i == 0) text += digits[digit];
  }
  return text;
}

}  // namespace testkit::explore

// --- the program's new and delete ----------------------------------------------------------------

namespace {

// All but a block of the arena, and the first of those.
[[gnu::noinline]] void* get_otherwise(std::size_t size, std::size_t alignment) noexcept {
  using namespace testkit::explore;
  if (is_watched()) {
    if (arena == nullptr) map_arena();
    void* const block = allocate(size, alignment);
    if (has_asan() && block != nullptr) __asan_unpoison_memory_region(block, size);
    if (block != nullptr) return block;
  }
  if (alignment <= __STDCPP_DEFAULT_NEW_ALIGNMENT__) return std::malloc(size == 0 ? 1 : size);
  return std::aligned_alloc(alignment, (size + alignment - 1) & ~(alignment - 1));
}

[[gnu::always_inline]] inline void* get(std::size_t size, std::size_t alignment) noexcept {
  using namespace testkit::explore;
  if (is_watched() && !has_asan())
    if (void* const block = allocate(size, alignment)) return block;
  return get_otherwise(size, alignment);
}

[[gnu::always_inline]] inline void* get_or_throw(std::size_t size, std::size_t alignment) {
  void* const block = get(size, alignment);
  if (block == nullptr) [[unlikely]]
    throw std::bad_alloc();
  return block;
}

[[gnu::always_inline]] inline void put(void* block) noexcept {
  using namespace testkit::explore;
  if (block == nullptr) return;
  // After the execution the arena is gone as a whole, and older memory is as it was (restore.hpp).
  if (is_in_arena(block)) return arena_free(block, __builtin_return_address(0));
  if (runtime == nullptr || !is_watched()) std::free(block);
}

constexpr std::size_t plain = __STDCPP_DEFAULT_NEW_ALIGNMENT__;
constexpr std::size_t value_of(std::align_val_t alignment) {
  return static_cast<std::size_t>(alignment);
}

}  // namespace

void* operator new(std::size_t size) { return get_or_throw(size, plain); }
void* operator new[](std::size_t size) { return get_or_throw(size, plain); }
void* operator new(std::size_t size, std::align_val_t a) { return get_or_throw(size, value_of(a)); }
void* operator new[](std::size_t size, std::align_val_t a) {
  return get_or_throw(size, value_of(a));
}
void* operator new(std::size_t size, const std::nothrow_t&) noexcept { return get(size, plain); }
void* operator new[](std::size_t size, const std::nothrow_t&) noexcept { return get(size, plain); }
void* operator new(std::size_t size, std::align_val_t a, const std::nothrow_t&) noexcept {
  return get(size, value_of(a));
}
void* operator new[](std::size_t size, std::align_val_t a, const std::nothrow_t&) noexcept {
  return get(size, value_of(a));
}
void operator delete(void* block) noexcept { put(block); }
void operator delete[](void* block) noexcept { put(block); }
void operator delete(void* block, std::size_t) noexcept { put(block); }
void operator delete[](void* block, std::size_t) noexcept { put(block); }
void operator delete(void* block, std::align_val_t) noexcept { put(block); }
void operator delete[](void* block, std::align_val_t) noexcept { put(block); }
void operator delete(void* block, std::size_t, std::align_val_t) noexcept { put(block); }
void operator delete[](void* block, std::size_t, std::align_val_t) noexcept { put(block); }
void operator delete(void* block, const std::nothrow_t&) noexcept { put(block); }
void operator delete[](void* block, const std::nothrow_t&) noexcept { put(block); }
void operator delete(void* block, std::align_val_t, const std::nothrow_t&) noexcept { put(block); }
void operator delete[](void* block, std::align_val_t, const std::nothrow_t&) noexcept {
  put(block);
}
