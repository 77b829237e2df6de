// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a thread may read of an atomic, and where its stores go: the memory model.
//
// An atomic has a history: its last stores in modification order, each with a stamp (its place in
// that order) and a view (what it publishes). A thread knows, of each atomic, the newest store that
// happened before it or that it has seen: it may read that one or any newer one, and may put a new
// store anywhere behind it. A read-modify-write goes directly behind the store it read, and nothing
// comes between. This is the model of views and time stamps of Kang et al. (POPL 2017) without
// promises, with release sequences and fences as in C++20.
//
// seq_cst: the order S is the order of execution. `world.sequential` holds, of each atomic, the
// newest store that S knows: a seq_cst access of the atomic reads no older one, and a seq_cst fence
// exchanges everything between it and the thread. A fence orders what threads see; it makes nothing
// happen before anything else, so it hides no race. Beside weaker accesses, S need not be the order
// of execution: the model is then too strong, and Result::model_limit says so.
//
// In sequentially consistent mode the history is one store long, and the rest stays as it is.
//
// Interface:
//   oldest_readable(record, index, order)       the oldest store that the current thread may read
//   has_room_behind(record, place)              may another store come next to this one?
//   place_rmw(record, index, order)             which store a read-modify-write reads
//   see(record, index, read, order)             the current thread has read that store
//   learn_from(record, index, read, order)      the same for a read that `write` follows
//   write(record, index, previous, written)     puts a store behind `previous`
// Thread rule: one thread of the system.
#pragma once

#include "search.hpp"
#include "views.hpp"

namespace testkit::explore {

inline constexpr Stamp stamp_step = 1 << 10;
inline constexpr int stale_max = 2;  // how often in a row a thread may miss what was stored last

// Every step asks these: one shift, and no branch that could be predicted wrongly.
constexpr unsigned bit_of(Order order) { return 1U << static_cast<unsigned>(order); }
inline constexpr unsigned acquiring = bit_of(Order::acquire) | bit_of(Order::acq_rel) |
                                      bit_of(Order::seq_cst) | bit_of(Order::consume);
inline constexpr unsigned releasing =
    bit_of(Order::release) | bit_of(Order::acq_rel) | bit_of(Order::seq_cst);
constexpr bool acquires(Order order) {
  return (acquiring >> static_cast<unsigned>(order) & 1) != 0;
}
constexpr bool releases(Order order) {
  return (releasing >> static_cast<unsigned>(order) & 1) != 0;
}

inline Stamp floor_of(std::uint32_t index, Order order) {
  const Stamp seen = me().seen[index];
  if (order != Order::seq_cst || seen >= world.sequential[index]) return seen;
  world.has_used_seq_cst_order = true;
  return world.sequential[index];
}

// The oldest store that the thread may read.
[[gnu::always_inline]] inline int oldest_readable(const AtomRecord& record, std::uint32_t index,
                                                  Order order) {
  int oldest = record.count - 1;
  if (!world.is_weak || me().stale[index] >= stale_max) return oldest;
  const Stamp floor = floor_of(index, order);
  while (oldest > 0 && record.stores[oldest].stamp > floor) --oldest;
  return oldest;
}

inline bool has_room_behind(const AtomRecord& record, int place) {
  if (place + 1 == record.count) return true;
  const Store& next = record.stores[place + 1];
  return !next.is_rmw && next.stamp - record.stores[place].stamp >= 2;
}

inline void note_staleness(std::uint32_t index, bool is_newest) {
  if (!world.is_weak) return;
  if (is_newest)
    me().stale[index] = 0;
  else
    ++me().stale[index];
}

// What a read makes known, but for the store itself.
[[gnu::always_inline]] inline void learn_from(const AtomRecord& record, std::uint32_t index,
                                              int read, Order order) {
  const Store& store = record.stores[read];
  note_staleness(index, read + 1 == record.count);
  if (acquires(order))
    learn(me(), store.view);
  else
    keep(me(), store.view);
}

[[gnu::always_inline]] inline void see(const AtomRecord& record, std::uint32_t index, int read,
                                       Order order) {
  if (world.is_weak) {
    const Stamp stamp = record.stores[read].stamp;
    Stamp& seen = me().seen[index];
    if (seen < stamp) seen = stamp;
    if (order == Order::seq_cst && world.sequential[index] < stamp) world.sequential[index] = stamp;
  }
  learn_from(record, index, read, order);
}

// Makes room behind `previous`, in a history that is full by forgetting its oldest store.
[[gnu::noinline]] inline Store& make_place(AtomRecord& record, int previous) {
  Stamp stamp = record.stores[previous].stamp + stamp_step;
  if (previous + 1 < record.count)
    stamp = record.stores[previous].stamp +
            (record.stores[previous + 1].stamp - record.stores[previous].stamp) / 2;
  int place = previous + 1;
  if (record.count == history_max) {
    for (int i = 1; i < place; ++i) record.stores[i - 1] = record.stores[i];
    --place;
  } else {
    for (int i = record.count; i > place; --i) record.stores[i] = record.stores[i - 1];
    ++record.count;
  }
  record.stores[place].stamp = stamp;
  return record.stores[place];
}

[[gnu::always_inline]] inline Store& open_place(AtomRecord& record, int previous) {
  if (!world.is_weak) return record.stores[0];
  if (previous + 1 != record.count || record.count == history_max)
    return make_place(record, previous);
  Store& newest = record.stores[record.count++];
  newest.stamp = record.stores[previous].stamp + stamp_step;
  return newest;
}

struct Written {
  Bits bits;
  Order order;
  bool is_rmw;
  std::uint32_t event;
};

[[gnu::always_inline]] inline void write(AtomRecord& record, std::uint32_t index, int previous,
                                         const Written& written) {
  const ViewId read_view = record.stores[previous].view;
  const std::uint32_t read_head = record.stores[previous].head;
  const Bits newest = record.stores[record.count - 1].bits;
  Store& store = open_place(record, previous);
  Thread& thread = me();
  const Stamp stamp = store.stamp;
  if (world.is_weak) {
    thread.seen[index] = stamp;
    if (written.order == Order::seq_cst && world.sequential[index] < stamp)
      world.sequential[index] = stamp;
  }
  const ViewId own = releases(written.order) ? view_of(thread) : thread.released;
  store.bits = written.bits;
  // Who acquired what it read and releases now knows that already.
  const bool is_joined = acquires(written.order) && releases(written.order);
  store.view = written.is_rmw && !is_joined ? join_views(own, read_view) : own;
  store.event = written.event;
  store.head = own != 0 ? written.event : (written.is_rmw ? read_head : 0);
  store.is_rmw = written.is_rmw;
  if (releases(written.order)) next_epoch(thread, world.current);
  if (newest != written.bits) note_change();
}

// Which store a read-modify-write reads: one that it can be put directly behind.
[[gnu::always_inline]] inline int place_rmw(const AtomRecord& record, std::uint32_t index,
                                            Order order) {
  const int newest = record.count - 1;
  const int oldest = oldest_readable(record, index, order);
  if (oldest == newest) return newest;
  int places[history_max];
  int count = 0;
  for (int i = newest; i >= oldest; --i)
    if (has_room_behind(record, i)) places[count++] = i;
  return places[count > 1 ? search_branch(count, Branch::place) : 0];
}

}  // namespace testkit::explore
