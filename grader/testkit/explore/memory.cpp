// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Of each word of eight bytes the last accesses are kept that a later one could race with, each
// with the bytes it touched: two threads may use neighbours. An access is no scheduling point, as
// in cells.cpp. Atomic operations are kept too, because they race with plain accesses.
//
// What the testkit keeps for itself while arena_pauses is set is not looked at.
#include "memory.hpp"

#include <testkit/arena.hpp>
#include <testkit/explore/print.hpp>

#include <algorithm>

#include "heap.hpp"
#include "restore.hpp"
#include "trace.hpp"
#include "views.hpp"

namespace testkit::explore {
namespace {

struct Use {
  ByteMask bytes;
  Act act;
  std::int8_t thread;
  Epoch epoch;
  std::uint32_t event;
  std::uint32_t site;  // a hash of the instruction and its callers; never 0
  std::uint32_t next;  // of the same word; 0: none
};

PlainVector<Use> uses;
std::uint32_t uses_execution = 0;

// For each Act, a bit for each one that it races with.
constexpr unsigned conflicts[] = {0b10110, 0b11111, 0b11111, 0b00110, 0b00111};
unsigned conflicts_of(Act act) { return conflicts[static_cast<int>(act)]; }
bool conflict(Act a, Act b) { return (conflicts_of(a) >> static_cast<int>(b) & 1) != 0; }

unsigned first_of(unsigned bytes) { return static_cast<unsigned>(__builtin_ctz(bytes)); }

// Only a byte that was found to be misused before is told of: a program uses its memory all the
// time.
std::uint32_t note_use(Address word, const Use& use) {
  if (!world.is_tracing) return 0;
  // A loop on plain memory makes one event, and not one in each round.
  for (std::uint32_t i = word_at(word).uses; i != 0; i = uses[i].next)
    if (const Use& before = uses[i]; before.event == trace().size() && before.event != 0 &&
                                     before.site == use.site && before.thread == use.thread)
      return before.event;
  for (const Address misused : world.misused_bytes)
    if ((misused & ~Address{7}) == word && (use.bytes >> (misused & 7) & 1) != 0)
      return note([&] {
        static constexpr const char* names[] = {"read", "write", "free", "atomically read",
                                                "atomically write"};
        const void* const first = reinterpret_cast<const void*>(word + first_of(use.bytes));
        const std::string place = is_in_arena(first) ? print_address(first) : std::string();
        const char* const name = names[static_cast<int>(use.act)];
        return Event{0, name, "memory", 0, "", "", {}, 0, 0, place};
      });
  return 0;
}

bool is_accepted(const Use& use) {
  const PlainVector<std::uint32_t>& sites = world.accepted_sites;
  return std::find(sites.begin(), sites.end(), use.site) != sites.end();
}

[[noreturn, gnu::cold, gnu::noinline]] void fail_use(Address word, const Use& before,
                                                     const Use& now) {
  static constexpr const char* does[] = {" reads", " writes", " frees", " uses", " changes"};
  static constexpr const char* did[] = {" read", " wrote", " freed", " used", " changed"};
  const OutsideArena outside;
  const bool is_known = me().clock.knows(before.thread, before.epoch);
  world.misused_bytes.push_back(word + first_of(before.bytes & now.bytes));
  world.race_sites[0] = before.site;
  world.race_sites[1] = now.site;
  fail(is_known ? Kind::use_after_free : Kind::race,
       "thread " + std::to_string(world.current) + does[static_cast<int>(now.act)] +
           " what thread " + std::to_string(before.thread) + did[static_cast<int>(before.act)] +
           (is_known ? "" : ", and nothing orders one before the other"),
       Where(), {before.event, now.event});
}

void use_word(Address address, Use now) {
  Word& word = word_at(address);
  now.event = note_use(address, now);
  std::uint32_t spare = 0;
  for (std::uint32_t* link = &word.uses; *link != 0;) {
    Use& before = uses[*link];
    const bool is_known = me().clock.knows(before.thread, before.epoch);
    if ((before.bytes & now.bytes) != 0 && conflict(before.act, now.act)) {
      if (is_known ? before.act == Act::free : !is_accepted(before) && !is_accepted(now))
        fail_use(address, before, now);
      // Who accepts a race counts on the processor: a value is not seen before its causes.
      if (!is_known && before.act == Act::write) see_all(me(), world.threads[before.thread]);
    }
    // Whoever races with an access that this one follows and covers races with this one, too.
    const bool is_covered = (before.bytes & ~now.bytes) == 0 &&
                            (conflicts_of(before.act) & ~conflicts_of(now.act)) == 0;
    if (is_known && is_covered)
      spare = std::exchange(*link, before.next);
    else
      link = &before.next;
  }
  if (spare == 0) spare = static_cast<std::uint32_t>(uses.size()), uses.emplace_back();
  now.next = std::exchange(word.uses, spare);
  uses[spare] = now;
  if (now.act == Act::write) word.rewritten |= now.bytes;
  if (now.act == Act::write || now.act == Act::atomic_write)
    save(word, now.bytes, now.act == Act::atomic_write);
}

}  // namespace

void use_memory(const volatile void* place, std::size_t size, Act act, const void* caller) {
  if (!is_watched() || place == &arena_pauses) return;
  if (std::exchange(uses_execution, world.epoch) != world.epoch) uses.resize(1);
  const auto site =
      (static_cast<std::uint32_t>(reinterpret_cast<Address>(caller)) * 2 + 1) ^ me().context * 2;
  const auto thread = static_cast<std::int8_t>(world.current);
  for_words(place, size, [&](Address address, ByteMask bytes) {
    use_word(address, {bytes, act, thread, me().clock.at[world.current], 0, site, 0});
  });
}

bool take_rewritten(const volatile void* place, std::size_t size) {
  bool is_rewritten = false;
  for_words(place, size, [&](Address address, ByteMask bytes) {
    Word& word = word_at(address);
    is_rewritten = is_rewritten || (word.rewritten & bytes) != 0;
    word.rewritten &= static_cast<ByteMask>(~bytes);
  });
  return is_rewritten;
}

}  // namespace testkit::explore
