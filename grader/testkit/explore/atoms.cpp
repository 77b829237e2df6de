// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Atomics and fences. stores.hpp has the memory model.
#include "objects.hpp"
#include "schedule.hpp"
#include "stores.hpp"
#include "trace.hpp"

namespace testkit::explore {
namespace {

// The read half of the read-modify-write that is being made.
struct ReadModifyWrite {
  std::uint32_t index;
  int read;
  Order order;
  Where where;
} rmw;

Operation operation_on(const AtomRecord& record, Access access, Order order) {
  return {record.birth.number, 0, access, false, order == Order::seq_cst};
}

// What has to hold when the turn of an operation has come.
[[gnu::always_inline]] inline AtomRecord& reach(const Atom& atom, Where where) {
  AtomRecord& record = world.atoms[me().reaches];  // the atomic itself may be gone by now
  if (!record.birth.is_alive || record.atom != &atom) fail_dead(&atom, "atomic", where);
  check_visible(record.birth, "atomic", where);
  record.accessed.at[world.current] = me().clock.at[world.current];
  return record;
}

Event event_on(const AtomRecord& record, const char* name, Bits value, Order order, Where where) {
  const std::uint32_t number = record.atom->handle.index + 1;
  const std::string shown = record.atom->type->print(value);
  return {0, name, "atomic", number, shown, name_of(order), where, 0, 0, ""};
}

// The event of a read, told with where its value came from.
[[gnu::always_inline]] inline std::uint32_t note_read(AtomRecord& record, const char* name,
                                                      int read, Order order, Where where) {
  const std::uint32_t now = !is_traced() ? 0 : note_now([=, &record] {
    const Store& store = record.stores[read];
    Event event = event_on(record, name, store.bits, order, where);
    event.from = store.event;
    if (acquires(order) && store.view != 0) event.syncs = store.head;
    if (read + 1 != record.count) event.note = "old";
    return event;
  });
  record.accessed_event[world.current] = now;
  return now;
}

}  // namespace

Turn atom_point(const Atom& atom, Access access, Order order, Where where) {
  if (!world.is_running) return {};
  const std::uint32_t index = index_of(atom, where);
  me().reaches = index;
  world.has_weaker_access |= order != Order::seq_cst;
  note_site(where);
  return choose(operation_on(world.atoms[index], access, order));
}

Bits atom_load(const Atom& atom, Order order, Where where) {
  if (!world.is_running) return atom.type->initial(&atom);
  AtomRecord& record = reach(atom, where);
  const std::uint32_t index = atom.handle.index;
  const int newest = record.count - 1;
  const int choices = newest - oldest_readable(record, index, order) + 1;
  const int read = choices == 1 ? newest : newest - search_branch(choices, Branch::read);
  note_read(record, "load", read, order, where);
  see(record, index, read, order);
  return record.stores[read].bits;
}

void atom_store(Atom& atom, Bits bits, Order order, Where where) {
  if (!world.is_running) return atom.type->assign(&atom, bits);
  AtomRecord& record = reach(atom, where);
  const std::uint32_t index = atom.handle.index;
  int places[history_max];
  int count = 0;
  places[count++] = record.count - 1;
  const Stamp floor = world.is_weak ? floor_of(index, order) : 0;
  for (int i = record.count - 1; world.is_weak && i > 0 && record.stores[i].stamp > floor; --i)
    if (has_room_behind(record, i - 1)) places[count++] = i - 1;
  const int chosen = count > 1 ? search_branch(count, Branch::place) : 0;
  const std::uint32_t now = !is_traced() ? 0 : note_now([=, &record] {
    Event event = event_on(record, "store", bits, order, where);
    if (chosen > 0) event.note = "early";
    return event;
  });
  record.accessed_event[world.current] = now;
  write(record, index, places[chosen], {bits, order, false, now});
}

Bits atom_begin_rmw(Atom& atom, Order order, Where where) {
  rmw.order = order;
  rmw.where = where;
  if (!world.is_running) return atom.type->initial(&atom);
  AtomRecord& record = reach(atom, where);
  rmw.index = atom.handle.index;
  rmw.order = order;  // of this thread again
  rmw.where = where;
  rmw.read = place_rmw(record, rmw.index, order);
  return record.stores[rmw.read].bits;
}

void atom_end_rmw(Atom& atom, Bits bits, const char* name) {
  if (!world.is_running) return atom.type->assign(&atom, bits);
  AtomRecord& record = world.atoms[rmw.index];
  const std::uint32_t now = note_read(record, name, rmw.read, rmw.order, rmw.where);
  if (now != 0) append_value(now, " -> " + atom.type->print(bits));
  learn_from(record, rmw.index, rmw.read, rmw.order);  // of what it sees, `write` sees the next
  write(record, rmw.index, rmw.read, {bits, rmw.order, true, now});
}

bool atom_compare_exchange(Atom& atom, Bits& expected, const Exchange& exchange, Where where) {
  if (!world.is_running) {
    const Bits seen = atom.type->initial(&atom);
    if (seen == expected) return atom.type->assign(&atom, exchange.desired), true;
    return expected = seen, false;
  }
  AtomRecord& record = reach(atom, where);
  const std::uint32_t index = atom.handle.index;
  world.has_weaker_access |= exchange.failure != Order::seq_cst;
  int reads[history_max];
  int count = 0;
  const int oldest = oldest_readable(record, index, exchange.success);
  for (int i = record.count - 1; i >= oldest; --i)
    if (record.stores[i].bits != expected || has_room_behind(record, i)) reads[count++] = i;
  const int read = reads[count > 1 ? search_branch(count, Branch::read) : 0];
  bool is_done = record.stores[read].bits == expected;
  if (is_done && exchange.is_weak && world.spurious_left > 0 &&
      search_branch(2, Branch::spurious) == 1) {
    --world.spurious_left;
    is_done = false;
  }
  const Order order = is_done ? exchange.success : exchange.failure;
  const std::uint32_t now = note_read(record, "compare_exchange", read, order, where);
  if (now != 0)
    append_value(now, is_done ? " -> " + atom.type->print(exchange.desired) : ", not exchanged");
  see(record, index, read, order);
  if (!is_done) return expected = record.stores[read].bits, false;
  write(record, index, read, {exchange.desired, order, true, now});
  return true;
}

void fence(Order order, Where where) {
  if (!world.is_running || order == Order::relaxed) return;
  if (order == Order::seq_cst && world.is_weak) point({0, 0, Access::write, true, true});
  Thread& thread = me();
  if (acquires(order)) learn_kept(thread);
  if (order == Order::seq_cst && world.is_weak) {
    for (std::uint32_t i = 0; i < world.atom_count; ++i) {
      Stamp& known = world.sequential[i];
      world.has_used_seq_cst_order |= thread.seen[i] < known;
      if (thread.seen[i] < known)
        thread.seen[i] = known;
      else
        known = thread.seen[i];
    }
  }
  note([&] { return Event{0, "fence", "", 0, "", name_of(order), where, 0, 0, ""}; });
  if (releases(order)) {
    thread.released = view_of(thread);
    next_epoch(thread, world.current);
  }
}

}  // namespace testkit::explore
