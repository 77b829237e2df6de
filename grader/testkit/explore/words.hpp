// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What is known about each word of eight bytes that the running execution has used.
//
// Interface:
//   word_at(address)       its record, which is made on first use; valid until the next call
//   known_word(address)    the same, or null
//   for_words(place, size, visit)   calls visit(address, bytes) for each word, with a bit a byte
//   forget_words(place, size)       the C library takes this memory back
// Invariant: an address is a multiple of eight.
// Thread rule: one thread of the system.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace testkit::explore {

using Address = std::uintptr_t;
using ByteMask = std::uint8_t;

struct Word {
  Address address = 0;
  std::uint32_t execution = 0;  // of another one: the place is free
  std::uint32_t uses = 0;       // the first of a list in memory.cpp
  std::uint32_t shadows = 0;    // the first of a list in runtime/shadows.cpp
  ByteMask rewritten = 0;       // by plain writes, since a shadow last looked
  ByteMask saved = 0;           // restore.hpp
  unsigned char before[8] = {};
};

Word& word_at(Address address);
Word* known_word(Address address);
void forget_words(const void* place, std::size_t size);

template <class Visitor>
void for_words(const volatile void* place, std::size_t size, Visitor visit) {
  for (auto at = reinterpret_cast<Address>(place); size > 0;) {
    const std::size_t offset = at & 7;
    const std::size_t part = std::min<std::size_t>(size, 8 - offset);
    visit(at - offset, static_cast<ByteMask>(((1U << part) - 1) << offset));
    at += part;
    size -= part;
  }
}

}  // namespace testkit::explore
