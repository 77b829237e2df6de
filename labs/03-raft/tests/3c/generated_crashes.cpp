// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3c: random calls of a store, with crashes between any two of them.
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/store_trial.hpp>
#include <testkit/sequences.hpp>

#include <patina/raft/segment_store.hpp>

using namespace testkit;
using namespace testkit::raft;

namespace {

// Calls that a node could make. StoreTrial checks what each load() returns.
struct CrashModel {
  static constexpr std::uint64_t entries_max = 30;
  std::uint64_t segment_bytes;
  StoreTrial trial{[this](patina::storage::Directory& files) {
    return std::make_unique<patina::raft::SegmentStore>(files, segment_bytes);
  }};
  std::uint64_t term = 1;
  int loads_in_a_row = 0;

  explicit CrashModel(Dice& dice) : segment_bytes(dice.one_in(2) ? 400 : 1'000'000) {
    step(numbered("a segment is full at ", segment_bytes) + " bytes");
  }

  const std::vector<Entry>& entries() const { return trial.model.now().entries; }

  std::uint64_t base() const {
    const SnapshotPtr& newest = trial.model.now().snapshot;
    return newest == nullptr ? 0 : newest->index.value();
  }

  void write_from(std::uint64_t first, Dice& dice) {
    std::vector<Entry> added = log(first, std::vector<std::uint64_t>(1 + dice.below(4), term));
    const std::size_t size = dice.below(700);
    for (Entry& each : added) each.data = Bytes(std::string(size, 'x'));
    step(numbered("append entries ", first) + numbered("..", added.back().index.value()) +
         numbered(" of term ", term) + numbered(", each of size ", size));
    REQUIRE(trial.append(added));
    loads_in_a_row = 0;
  }

  void extend(Dice& dice) {
    if (entries().size() < entries_max) write_from(base() + entries().size() + 1, dice);
  }

  void replace(Dice& dice) {
    if (entries().empty()) return;
    ++term;
    write_from(base() + 1 + dice.below(std::min<std::size_t>(entries().size(), entries_max)), dice);
  }

  void set_hard_state(Dice& dice) {
    const std::uint64_t voted_for = dice.below(4);
    ++term;
    step(numbered("set term ", term) + numbered(", vote ", voted_for) +
         numbered(", commit ", base()));
    REQUIRE(trial.hard_state(term, voted_for, base()));
    loads_in_a_row = 0;
  }

  void set_snapshot(Dice& dice) {
    if (entries().empty()) return;
    loads_in_a_row = 0;
    if (dice.one_in(4)) {
      const std::uint64_t index = base() + 1 + dice.below(entries().size() + 5);
      step(numbered("install a leader's snapshot of entry ", index));
      REQUIRE(trial.install({index, ++term}, "sent"));
      return;
    }
    const Entry last = entries()[entries().size() - 1 - dice.below(entries().size())];
    step(numbered("compact up to entry ", last.index.value()));
    REQUIRE(trial.compact({last.index.value(), last.term.value()}, "own"));
  }

  void sync(Dice&) {
    step("sync");
    REQUIRE(trial.sync());
  }

  void crash(Dice& dice) {
    if (++loads_in_a_row > 2) return;
    const bool tears = dice.below(4) > 0;
    step(tears ? "crash, keep a part of the unsynced data, and load" : "crash, and load");
    trial.crash(tears ? Keep::part : Keep::nothing, dice.next());
    trial.reopen();
  }

  void compare() const {}
};

}  // namespace

TEST_CASE("3c.28 A store gives the right answers, whatever was written and whenever power failed",
          "[3c.28]") {
  using M = CrashModel;
  check_sequences<M>(
      {&M::extend, &M::replace, &M::set_hard_state, &M::set_snapshot, &M::sync, &M::crash}, 8000,
      Shrink::numbers);
}
