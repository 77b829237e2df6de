// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "words.hpp"

#include "world.hpp"

namespace testkit::explore {
namespace {

PlainVector<Word> word_table;  // open addressing; its size is a power of two
std::size_t word_count = 0;
std::uint32_t word_execution = 0;

Word& find_word(Address address) {
  for (std::size_t at = (address >> 3) * 0x9e3779b97f4a7c15U >> 32;; ++at) {
    Word& word = word_table[at & (word_table.size() - 1)];
    if (word.execution != world.epoch || word.address == address) return word;
  }
}

void grow_words() {
  PlainVector<Word> before(word_table.empty() ? 1024 : 2 * word_table.size());
  before.swap(word_table);
  for (const Word& word : before)
    if (word.execution == world.epoch) find_word(word.address) = word;
}

}  // namespace

Word& word_at(Address address) {
  if (word_execution != world.epoch) word_count = 0;
  word_execution = world.epoch;
  if (2 * (word_count + 1) > word_table.size()) grow_words();
  Word& word = find_word(address);
  if (word.execution == world.epoch) return word;
  ++word_count;
  return word = Word{address, world.epoch};
}

Word* known_word(Address address) {
  if (word_table.empty()) return nullptr;
  Word& word = find_word(address);
  return word.execution == world.epoch ? &word : nullptr;
}

void forget_words(const void* place, std::size_t size) {
  const auto first = reinterpret_cast<Address>(place);
  if (size / 8 > word_table.size()) {
    for (Word& word : word_table)
      if (word.address - first < size) word = Word{word.address, word.execution};
  } else {
    for_words(place, size, [](Address address, ByteMask) {
      if (Word* const word = known_word(address)) *word = Word{address, world.epoch};
    });
  }
}

}  // namespace testkit::explore
