// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "snapshot.hpp"

#include <testkit/explore/print.hpp>

namespace testkit::explore {
namespace {

std::string numbered_object(const std::string& kind, std::uint32_t index) {
  return kind + " " + std::to_string(index + 1);
}

std::vector<int> threads_in(Mask mask, int first_thread) {
  std::vector<int> threads;
  for (int i = first_thread; i < world.thread_count; ++i)
    if ((mask & bit(i)) != 0) threads.push_back(i - first_thread);
  return threads;
}

std::string sleep_object_of(int number) {
  const Thread& thread = world.threads[number];
  if (thread.sleep == Sleep::address) return numbered_object("atomic", thread.sleeps_object - 1);
  for (std::uint32_t i = 0; i < world.condition_count; ++i)
    if ((world.conditions[i].sleeping & bit(number)) != 0) return numbered_object("condition", i);
  return "";
}

StepThread state_of_thread(int number, int first_thread, Mask offered) {
  const Thread& thread = world.threads[number];
  if ((world.alive & bit(number)) == 0) return {"done"};
  if ((world.timed & bit(number)) != 0) return {"timed", sleep_object_of(number)};
  if ((world.enabled & bit(number)) != 0)
    return {offered == 0 || (offered & bit(number - first_thread)) != 0 ? "ready" : "yielded"};
  if (thread.sleep == Sleep::lock) return {"lock", numbered_object("mutex", thread.sleeps_object)};
  if (thread.sleep == Sleep::join)
    return {"join", "", static_cast<int>(thread.sleeps_object) - first_thread};
  if (thread.sleep == Sleep::none) return {"quiet"};
  return {"asleep", sleep_object_of(number)};
}

// An object counts as gone if it was destroyed, or if its memory was freed without a destructor
// call.
StepValue value_at(const char* kind, std::uint32_t index, const void* address, const Birth& birth) {
  const bool is_gone = !birth.is_alive || print_address(address).ends_with("(freed)");
  return {numbered_object(kind, index), address, is_gone};
}

}  // namespace

std::vector<StepThread> snapshot_threads(int first_thread, Mask offered) {
  std::vector<StepThread> threads;
  for (int i = first_thread; i < world.thread_count; ++i) {
    StepThread& thread = threads.emplace_back(state_of_thread(i, first_thread, offered));
    if (thread.state != "done") thread.stack = {callers_of(i)};
  }
  return threads;
}

std::vector<StepValue> snapshot_values(int first_thread) {
  std::vector<StepValue> values;
  for (std::uint32_t i = 0; i < world.atom_count; ++i) {
    const AtomRecord& record = world.atoms[i];
    StepValue& value = values.emplace_back(value_at("atomic", i, record.atom, record.birth));
    if (!value.is_gone)
      value.value = record.atom->type->print(record.stores[record.count - 1].bits);
  }
  for (std::uint32_t i = 0; i < world.lock_count; ++i) {
    const LockRecord& record = world.locks[i];
    values.push_back(value_at("mutex", i, record.lock, record.birth));
    const Mask holders = record.owner >= 0 ? bit(record.owner) : record.sharers;
    values.back().threads = threads_in(holders, first_thread);
  }
  for (std::uint32_t i = 0; i < world.condition_count; ++i) {
    const ConditionRecord& record = world.conditions[i];
    values.push_back(value_at("condition", i, record.condition, record.birth));
    values.back().threads = threads_in(record.sleeping, first_thread);
  }
  for (std::uint32_t i = 0; i < world.cell_count; ++i)
    values.push_back(value_at("cell", i, world.cells[i].cell, world.cells[i].birth));
  return values;
}

StepEvent snapshot_event(const Event& event, int first_thread) {
  std::string object = event.kind;
  if (event.object != 0 || object == "thread") object += " " + std::to_string(event.object);
  return {event.thread - first_thread,
          event.name,
          object,
          event.value,
          event.order,
          event.note,
          {event.callers}};
}

std::string snapshot_end(Mask offered) {
  if (world.has_failed) return std::string(name_of(world.failure.kind));
  if (world.is_undone) return "stub";
  if (offered != 0) return "";
  return world.is_pruned ? "spin" : "passed";
}

}  // namespace testkit::explore
