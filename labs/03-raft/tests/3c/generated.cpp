// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3c: long random sequences of calls on a store, with large indexes and terms, and their cost.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/solo.hpp>
#include <testkit/raft/store_trial.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

#include <patina/raft/segment_store.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::SegmentStore;

// Makes a long sequence of calls on one store. Its StoreTrial compares what each load() returns
// with what was written.
struct LongLife {
  std::uint64_t segment_bytes;
  StoreTrial trial{
      [this](auto& files) { return std::make_unique<SegmentStore>(files, segment_bytes); }};
  std::uint64_t term = 1, base = 0;
  std::vector<std::uint64_t> terms;  // the terms of the entries after `base`
  bool has_written = false;

  explicit LongLife(Dice& dice) : segment_bytes(100 + dice.size(100'000)) {
    step(numbered("a segment is full at ", segment_bytes) + " bytes");
    if (dice.below(4) == 0) return;
    base = (std::uint64_t{1} << 32) - 2;
    step(numbered("install a snapshot at ", base));
    REQUIRE(trial.install({base, term}, ""));
  }
  void append(Dice& dice) {
    const std::vector added(1 + dice.size(terms.size() < 5 ? 300 : 0), term);
    std::vector<Entry> entries = log(base + terms.size() + 1, added);
    entries[0].data = Bytes(std::string(dice.size(dice.one_in(30) ? 70'000 : 300), '\xff'));
    step(numbered("append ", added.size()) + numbered(", first size ", entries[0].data.size()));
    REQUIRE(trial.append(entries));
    terms.insert(terms.end(), added.begin(), added.end());
    has_written = true;
  }
  void replace(Dice& dice) {
    terms.resize(terms.size() - dice.size(terms.size()));
    term += dice.one_in(8) ? std::uint64_t{1} << 32 : 1;
    step(numbered("term ", term) + numbered(" goes on after entry ", base + terms.size()));
    REQUIRE(trial.hard_state(term, dice.size(300), base));
    append(dice);
  }
  void take_snapshot(Dice& dice) {
    if (terms.empty()) return;
    const std::string data(dice.size(dice.one_in(8) ? 70'000 : 1), 's');
    const bool installs = dice.one_in(4);
    const std::size_t count = installs ? terms.size() : 1 + dice.below(terms.size());
    base += installs ? std::uint64_t{1} << 32 : count;
    step(numbered(installs ? "install a snapshot at " : "compact up to ", base));
    REQUIRE((installs ? trial.install({base, term}, data)
                      : trial.compact({base, terms[count - 1]}, data)));
    terms.erase(terms.begin(), terms.begin() + static_cast<std::ptrdiff_t>(count));
    compare();
    if (dice.one_in(2)) restart(dice);
  }
  void restart(Dice& dice) {
    if (!std::exchange(has_written, false)) return;
    if (dice.one_in(2)) append(dice);
    step("crash, which may tear an append that came just before, and load");
    trial.crash(Keep::part, dice.next());
    trial.reopen();
    REQUIRE(trial.found.has_value());
    terms.resize(trial.found->entries.size());
    has_written = false;
    if (dice.one_in(3)) damage(dice);
  }
  void damage(Dice& dice) {
    REQUIRE((trial.hard_state(++term, 0, base) && trial.sync()));
    const std::string name = trial.disk.names()[dice.below(trial.disk.names().size())];
    const std::size_t size = trial.disk.bytes(name).size();
    // Leave the last 100 bytes alone, because a store may take damage there for a torn write.
    if (size <= 100) return;
    const std::size_t byte = dice.below(size - 100);
    step_about("raft.damage-is-reported", numbered("flip byte ", byte) + " of " + name);
    trial.disk.flip(name, byte, 0);
    trial.load();
    if (trial.found) return check(trial.model.found(*trial.found).empty(), "load reports a loss");
    trial.disk.flip(name, byte, 0);
    trial.reopen();
  }
  void compare() { REQUIRE(trial.sync()); }
};

TEST_CASE("3c.67 Long logs, large entries and large numbers come back after a crash", "[3c.67]") {
  using M = LongLife;
  check_sequences<M>({&M::append, &M::replace, &M::take_snapshot, &M::restart}, 1500,
                     Shrink::numbers);
}

TEST_CASE("3c.68 The work for an entry does not grow with the log", "[3c.68]") {
  check_work([](Meter& meter) {
    TrialDisk disk;
    SegmentStore store(disk.start());
    REQUIRE(store.load().has_value());
    const auto entries = log(1, std::vector<std::uint64_t>(meter.size(), 1));
    meter.all("append many entries", [&] { REQUIRE(store.append(entries).has_value()); });
    meter.each("append one", [&](int i) { return !store.append(log(meter.size() + i + 1, {1})); });
    REQUIRE(store.sync().has_value());
    disk.kill();
    SegmentStore again(disk.start());
    meter.all("load", [&] { REQUIRE(again.load().has_value()); });
  });
  // The contract: "append and load take time in proportion to their data", however many segments
  // there are.
  const auto with_many_segments = [](Meter& meter) {
    TrialDisk disk;
    SegmentStore store(disk.start(), 1);
    REQUIRE(store.load().has_value());
    const std::uint64_t size = meter.size();
    for (std::uint64_t index = 1; index <= size; ++index)
      REQUIRE((store.append(log(index, {1})) && store.sync()));
    disk.kill();
    SegmentStore again(disk.start());
    meter.all("load a segment for each entry", [&] { REQUIRE(again.load().has_value()); });
    meter.each("append one, after a segment for each earlier entry",
               [&](int i) { REQUIRE(again.append(log(size + i + 1, {1})).has_value()); });
  };
  check_work(with_many_segments, 30);
}

TEST_CASE("3c.69 Removed segments and written Readies keep no memory", "[3c.69]") {
  TrialDisk disk;
  SegmentStore store(disk.start(), 400);
  REQUIRE(store.load().has_value());
  check_no_growth("append an entry, and sometimes compact", [&](std::uint64_t i) {
    REQUIRE((store.append(log(i + 1, {1})) && store.sync()));
    if (i % 20 == 19)
      REQUIRE(store.set_snapshot(snapshot({i, 1}, voters_up_to(3), "s"), true).has_value());
  });
  Solo node(1, 3, patina::raft::features_up_to('c'));
  check_no_growth("a node writes a vote", [&](int i) { node.answer(vote_request(2, i + 1)); });
}
