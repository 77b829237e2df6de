// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "restore.hpp"

#include <pthread.h>

#include <cstring>

#include "fibers.hpp"
#include "heap.hpp"

namespace testkit::explore {
namespace {

PlainVector<Address> saved_words;
Address home_bottom = 0;
std::size_t home_size = 0;

}  // namespace

void save(Word& word, ByteMask bytes, bool is_atomic) {
  const unsigned unsaved = bytes & ~word.saved;
  const auto* const memory = reinterpret_cast<const unsigned char*>(word.address);
  if (unsaved == 0 || is_in_arena(memory) || is_on_a_stack(memory)) return;
  if (!is_atomic && word.address - home_bottom < home_size) return;
  for (int i = 0; i < 8; ++i)
    if ((unsaved >> i & 1) != 0) word.before[i] = memory[i];
  if (word.saved == 0) saved_words.push_back(word.address);
  word.saved |= bytes;
}

void restore_older_memory() {
  for (const Address address : saved_words) {
    const Word& word = *known_word(address);
    auto* const memory = reinterpret_cast<unsigned char*>(address);
    // Unchanged bytes are not written. If the test's write to a byte crashed, the byte still has
    // its old value, and writing it here would crash again.
    for (int i = 0; i < 8; ++i)
      if ((word.saved >> i & 1) != 0 && memory[i] != word.before[i]) memory[i] = word.before[i];
  }
  saved_words.clear();
}

void keep_blocks_of_older_memory() {
  for (const Address address : saved_words) {
    if (known_word(address)->saved == 0) continue;
    std::uintptr_t value = 0;
    std::memcpy(&value, reinterpret_cast<const void*>(address), sizeof value);
    keep_reachable(value);
  }
}

void note_home_stack() {
  pthread_attr_t attributes;
  void* bottom = nullptr;
  if (::pthread_getattr_np(::pthread_self(), &attributes) != 0) return;
  ::pthread_attr_getstack(&attributes, &bottom, &home_size);
  ::pthread_attr_destroy(&attributes);
  home_bottom = reinterpret_cast<Address>(bottom);
}

}  // namespace testkit::explore
