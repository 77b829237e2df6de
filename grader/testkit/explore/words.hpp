// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A table with a record for each 8-byte word of memory that the current execution has accessed.
//
// Interface:
//   word_at(address)       its record, which is made on first use; valid until the next call
//   known_word(address)    the same, or null
//   for_words(place, size, visit)   calls visit(address, bytes) for each word in the range; `bytes`
//                                   has one bit for each byte of that word in the range
//   forget_words(place, size)       clears the records of memory that goes back to the C library
// Invariant: the address of every Word is a multiple of eight.
// Thread rule: one OS thread.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace testkit::explore {

using Address = std::uintptr_t;
using ByteMask = std::uint8_t;

struct Word {
  Address address = 0;
  std::uint32_t execution = 0;  // if this is not the current execution, the table slot is free
  std::uint32_t uses = 0;       // the head of this word's list of accesses (memory.cpp)
  std::uint32_t shadows = 0;    // the head of this word's list of shadows (runtime/shadows.cpp)
  ByteMask rewritten = 0;       // bytes written non-atomically since a shadow last checked
  ByteMask saved = 0;           // bytes whose old value is in `before` (restore.hpp)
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
