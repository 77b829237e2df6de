// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "shadows.hpp"

#include <testkit/explore/print.hpp>

#include <cstring>
#include <deque>

#include "../heap.hpp"
#include "../objects.hpp"
#include "../stores.hpp"
#include "../words.hpp"

namespace testkit::explore {
namespace {

// A deque never moves its elements when it grows, and the explorer keeps pointers to them.
std::deque<Shadow, PlainAllocator<Shadow>> shadows;
std::uint32_t shadow_count = 0;
std::uint32_t shadow_execution = 0;

Bits bits_at(const volatile void* place, std::size_t size) {
  Bits bits = 0;
  std::memcpy(&bits, const_cast<const void*>(place), size);
  return bits;
}

Bits initial_of(const Atom* atom) {
  const auto* const shadow = static_cast<const Shadow*>(atom);
  return bits_at(shadow->place, shadow->size);
}

// The compiler's hooks give an atomic's size but not its type, so this guesses whether an 8-byte
// value is a pointer or a number.
std::string print_word(Bits bits) {
  const auto number = static_cast<std::int64_t>(bits);
  const bool is_address = number >> 40 > 0 && number >> 47 == 0;
  return is_address ? print_address(reinterpret_cast<const void*>(number)) : std::to_string(number);
}

const AtomType* type_of(std::size_t size) {
  static constexpr AtomType types[] = {
      {print_bits<std::uint8_t>, initial_of, nullptr},
      {print_bits<std::uint16_t>, initial_of, nullptr},
      {print_bits<std::int32_t>, initial_of, nullptr},
      {print_word, initial_of, nullptr},
      {[](Bits b) { return print_raw(b, 16); }, initial_of, nullptr}};
  return &types[__builtin_ctzl(size)];
}

Word& word_of(const volatile void* place) {
  return word_at(reinterpret_cast<Address>(place) & ~Address{7});
}

Shadow* find_shadow(const volatile void* place, Role role) {
  for (std::uint32_t i = word_of(place).shadows; i != 0; i = shadows[i - 1].next)
    if (shadows[i - 1].place == place && shadows[i - 1].role == role) return &shadows[i - 1];
  return nullptr;
}

}  // namespace

bool has_shadow(const volatile void* place, Role role) {
  return find_shadow(place, role) != nullptr;
}

Shadow& shadow_at(const volatile void* place, Role role) {
  if (Shadow* const known = find_shadow(place, role)) return *known;
  if (std::exchange(shadow_execution, world.epoch) != world.epoch) shadow_count = 0;
  if (shadow_count == shadows.size()) shadows.emplace_back();
  Shadow& shadow = shadows[shadow_count++] = Shadow{};
  shadow.place = const_cast<void*>(place);
  shadow.role = role;
  shadow.next = std::exchange(word_of(place).shadows, shadow_count);
  return shadow;
}

Shadow& lock_at(const volatile void* place, const void* caller) {
  note_caller(caller);
  Shadow& shadow = shadow_at(place, Role::lock);
  if (take_rewritten(place, 1)) {
    shadow.lock.handle.epoch = 0;
    std::fill_n(shadow.holds, threads_max, 0);
  }
  return shadow;
}

Shadow& condition_at(const volatile void* place, const void* caller) {
  note_caller(caller);
  use_memory(place, 1, Act::atomic_read, caller);
  Shadow& shadow = shadow_at(place, Role::condition);
  if (take_rewritten(place, 1)) shadow.condition.handle.epoch = 0;
  return shadow;
}

Shadow& AtomicAt::shadow() const {
  note_caller(caller);
  Shadow& found = shadow_at(place, Role::atomic);
  if (found.type != nullptr) return found;
  found.type = type_of(size);
  found.size = size;
  index_of(found, Where());
  return found;
}

// Updates the shadow if the memory was changed without an atomic operation. A non-atomic write
// either happens after all earlier atomic operations, or is a data race. So no load can read an
// older store any more, and the history of stores starts again.
void AtomicAt::refresh(Shadow& shadow) const {
  AtomRecord& record = world.atoms[shadow.handle.index];
  const Store newest = record.stores[record.count - 1];
  const Bits bits = bits_at(place, size);
  const bool is_rewritten = take_rewritten(place, size);
  if (!is_rewritten && size == shadow.size && bits == newest.bits) return;
  if (!is_rewritten) note_gap(Gap::foreign_write);
  shadow.type = type_of(size);
  shadow.size = size;
  record.count = 1;
  record.stores[0] = {bits, newest.stamp + stamp_step, is_rewritten ? 0 : newest.view, 0, 0, false};
}

Shadow& AtomicAt::await(Access access, Order order) const {
  Shadow& found = shadow();
  await_turn(atom_point(found, access, order, Where()));
  use_memory(place, size, access == Access::read ? Act::atomic_read : Act::atomic_write, caller);
  refresh(found);
  return found;
}

void AtomicAt::write_back(const Shadow& shadow) {
  const AtomRecord& record = world.atoms[shadow.handle.index];
  std::memcpy(shadow.place, &record.stores[record.count - 1].bits, shadow.size);
}

Bits AtomicAt::load(Order order) const {
  return atom_load(await(Access::read, order), order, Where());
}

void AtomicAt::store(Bits bits, Order order) const {
  Shadow& found = await(Access::write, order);
  atom_store(found, bits, order, Where());
  write_back(found);
}

bool AtomicAt::compare_exchange(Bits& expected, const Exchange& exchange) const {
  Shadow& found = await(Access::write, exchange.success);
  const bool is_done = atom_compare_exchange(found, expected, exchange, Where());
  write_back(found);
  return is_done;
}

bool AtomicAt::sleep(Bits expected, Nanoseconds deadline) const {
  Shadow& found = shadow();
  refresh(found);
  return park_on(found, expected, deadline, Where());
}

void AtomicAt::wake(bool all) const { unpark(static_cast<Atom*>(&shadow()), all, Where()); }

}  // namespace testkit::explore
