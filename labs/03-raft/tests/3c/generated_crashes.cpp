// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3c: random calls of a store, with crashes and disk errors between and within them.
#include <testkit/catch.hpp>
#include <testkit/raft/drawn_members.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/store_trial.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/raft/segment_store.hpp>

using namespace testkit;
using namespace testkit::raft;

namespace {

const Reach store_reach("3c store",
                        {"append", "replace", "set_hard_state", "compact", "install", "sync",
                         "load after a crash", "load after a kill", "an interrupted load"},
                        // To replace or compact entries, the store must have some.
                        {{"replace", "no entries"}, {"compact", "no entries"}});

// Makes random calls of the kind that a Raft node could make. StoreTrial checks what each load()
// returns.
struct CrashModel {
  static constexpr std::uint64_t entries_max = 30;
  std::uint64_t segment_bytes;
  StoreTrial trial{[this](patina::storage::Directory& files) {
    return std::make_unique<patina::raft::SegmentStore>(files, segment_bytes);
  }};
  std::uint64_t term = 1;
  int loads_in_a_row = 0;
  bool is_synced = true;
  bool is_fault_due = false;
  bool has_failed = false;

  explicit CrashModel(Dice& dice) : segment_bytes(dice.one_in(2) ? 400 : 1'000'000) {
    step(numbered("a segment is full at ", segment_bytes) + " bytes");
  }

  Kinds kinds() const {
    const std::vector<std::string> names = trial.disk.names();
    const auto is_segment = [](const std::string& name) { return name.ends_with(".log"); };
    return {{"no entries", entries().empty()},
            {"entries and no snapshot", !entries().empty() && base() == 0},
            {"a snapshot", base() > 0},
            {"several segments", std::ranges::count_if(names, is_segment) > 1},
            {"unsynced data", !is_synced},
            {"just loaded", loads_in_a_row > 0},
            {"a fault of the disk is due", is_fault_due},
            {"after an error", has_failed}};
  }

  const std::vector<Entry>& entries() const { return trial.model.now().entries; }

  std::uint64_t base() const {
    const SnapshotPtr& newest = trial.model.now().snapshot;
    return newest == nullptr ? 0 : newest->index.value();
  }

  void call(std::string_view operation, const StoreCall& next) {
    store_reach.count(operation, *this);
    const std::uint64_t operations_before = trial.disk.operations();
    const bool is_done = trial.call(next);
    loads_in_a_row = 0;
    is_synced = is_done && next.kind == StoreCall::Kind::sync;
    // The contract: "After an error a store does no more work: each call returns the error again,
    // and nothing is written."
    if (has_failed)
      return check(!is_done && trial.disk.operations() == operations_before,
                   "raft.disk-error-stops", "after an error, each call fails and writes nothing");
    if (!is_fault_due) REQUIRE(is_done);
    has_failed = !is_done;
    if (has_failed) is_fault_due = false;
  }

  void write_from(std::uint64_t first, Dice& dice) {
    std::vector<Entry> added = log(first, std::vector<std::uint64_t>(1 + dice.below(4), term));
    const std::size_t size = dice.below(700);
    for (Entry& each : added) each.data = Bytes(std::string(size, 'x'));
    if (dice.one_in(4)) added[0] = {Index{first}, Term{term}, {}, patina::raft::EntryKind::no_op};
    if (dice.one_in(4)) {
      added.back().kind = patina::raft::EntryKind::configuration;
      added.back().data = voters_up_to(4).encode();
    }
    step(numbered("append entries ", first) + numbered("..", added.back().index.value()) +
         numbered(" of term ", term) + numbered(", with commands of size ", size));
    call(first > base() + entries().size() ? "append" : "replace", StoreCall::append(added));
  }

  void extend(Dice& dice) {
    if (entries().size() < entries_max) write_from(base() + entries().size() + 1, dice);
  }

  void replace(Dice& dice) {
    if (entries().empty()) return;
    const std::size_t kept = dice.below(std::min<std::size_t>(entries().size(), entries_max));
    ++term;
    write_from(base() + 1 + kept, dice);
  }

  void set_hard_state(Dice& dice) {
    const HardState old = trial.model.now().hard_state;
    std::uint64_t voted_for = dice.below(4);
    const bool keeps_term = old.term == Term{term} && dice.one_in(2);
    if (keeps_term && old.vote != NodeId{}) voted_for = old.vote.value();
    if (!keeps_term) ++term;
    step(numbered("set term ", term) + numbered(", vote ", voted_for) +
         numbered(", commit ", base()));
    call("set_hard_state", StoreCall::state(term, voted_for, base()));
  }

  void set_snapshot(Dice& dice) {
    if (dice.one_in(4)) {
      const std::uint64_t index = base() + 1 + dice.below(entries().size() + 5);
      ++term;
      step(numbered("install a leader's snapshot of entry ", index));
      const SnapshotPtr sent = snapshot({index, term}, draw_members(dice, 4), "sent");
      return call("install", StoreCall::snapshot(sent, false));
    }
    if (entries().empty()) return;
    const Entry last = entries()[entries().size() - 1 - dice.below(entries().size())];
    step(numbered("compact up to entry ", last.index.value()));
    const SnapshotPtr own =
        snapshot({last.index.value(), last.term.value()}, draw_members(dice, 4), "own");
    call("compact", StoreCall::snapshot(own, true));
  }

  void sync(Dice&) {
    step("sync");
    call("sync", StoreCall::sync());
  }

  void break_disk(Dice& dice) {
    if (has_failed) return crash(dice);
    if (is_fault_due || !dice.one_in(3)) return;
    const std::uint64_t nth = 1 + dice.below(8);
    const bool stops = dice.one_in(2);
    step(numbered(stops ? "the process will stop at its disk operation "
                        : "an error will come at disk operation ",
                  nth) +
         " from now");
    if (stops) trial.disk.stop_at(nth);
    if (!stops) trial.disk.fail_at(nth, patina::storage::Errno::io);
    is_fault_due = true;
  }

  // Simulates a crash of the machine, or a kill of the process alone. A killed process leaves its
  // unsynced data in the kernel's cache, where load() sees it.
  void end_process(Dice& dice) {
    const std::size_t way = dice.below(6);
    const bool is_killed = way == 1 || way == 2;
    store_reach.count(is_killed ? "load after a kill" : "load after a crash", *this);
    step(is_killed  ? "kill the process, and load"
         : way == 0 ? "crash, and load"
                    : "crash, keep a part of the unsynced data, and load");
    if (is_killed) return trial.disk.kill();
    trial.crash(way == 0 ? Keep::nothing : Keep::part, dice.next());
  }

  void crash(Dice& dice) {
    if (loads_in_a_row >= 2) return;
    end_process(dice);
    if (dice.one_in(4)) {
      const std::uint64_t nth = 1 + dice.below(5);
      step(numbered("this load stops at its disk operation ", nth));
      store_reach.count("an interrupted load", *this);
      trial.stop_next_load_at(nth);
      trial.reopen();
      end_process(dice);
    }
    trial.reopen();
    ++loads_in_a_row;
    is_synced = true;
    is_fault_due = false;
    has_failed = false;
  }

  void compare() const {}
};

}  // namespace

TEST_CASE("3c.28 A store gives the right answers, whatever was written and whenever power failed",
          "[3c.28]") {
  using M = CrashModel;
  check_sequences<M>({&M::extend, &M::replace, &M::set_hard_state, &M::set_snapshot, &M::sync,
                      &M::crash, &M::break_disk},
                     10'000, Shrink::numbers);
}
