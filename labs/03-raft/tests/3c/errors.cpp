// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3c: how a store reports errors, and which files it leaves on disk.
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/store_trial.hpp>

#include <patina/raft/record.hpp>
#include <patina/raft/segment_store.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::SegmentStore;

namespace {

using patina::storage::Errno;

StoreTrial::Make segments_of(std::uint64_t bytes) {
  return [bytes](patina::storage::Directory& files) {
    return std::make_unique<SegmentStore>(files, bytes);
  };
}

// Writes entries 1 to 12. After every third entry, it writes a vote and syncs.
void fill(StoreTrial& trial) {
  for (std::uint64_t first = 1; first <= 12; first += 3)
    trial.play({StoreCall::append(log(first, {1, 1, 1})), StoreCall::state(1, 2, first),
                StoreCall::sync()});
}

// Does `text` contain a number in the range from `low` to `high`?
bool names_number(const std::string& text, std::uint64_t low, std::uint64_t high) {
  std::uint64_t number = 0;
  for (const char c : text + " ") {
    const bool is_digit = c >= '0' && c <= '9';
    if (!is_digit && number >= low && number <= high) return true;
    number = is_digit ? number * 10 + static_cast<std::uint64_t>(c - '0') : 0;
  }
  return false;
}

}  // namespace

TEST_CASE("3c.60 The error about a damaged record names its file and its offset", "[3c.60]") {
  StoreTrial trial(segments_of(1 << 20));
  fill(trial);
  const std::string name = trial.disk.names().front();
  step("byte 500 of " + name + " is synced, and flips");
  trial.disk.flip(name, 500, 0);
  trial.load();
  REQUIRE_FALSE(trial.found.has_value());
  check(trial.error.find(name) != std::string::npos,
        "the error names the file. It says: " + trial.error);
  check(names_number(trial.error, 300, 500),
        "the error names the offset of the record with byte 500. It says: " + trial.error);
}

TEST_CASE(
    "3c.61 After any disk error, each call returns this error again and leaves the disk alone",
    "[3c.61]") {
  const StoreCall compact = StoreCall::snapshot(snapshot({6, 1}, voters_up_to(3), "6"), true);
  const StoreCall append = StoreCall::append(log(13, {1}));
  for (std::uint64_t nth = 1; nth <= 16 && broken_rules() == 0; ++nth) {
    StoreTrial trial(segments_of(200));
    fill(trial);
    trial.disk.fail_at(nth, Errno::io);
    if (trial.play({append, StoreCall::sync(), compact})) continue;
    step("\"" + trial.disk.last() +
         "\" has failed; call sync, set_snapshot, append and set_hard_state");
    const std::string first = trial.error;
    const std::uint64_t operations = trial.disk.operations();
    for (const StoreCall& call : {StoreCall::sync(), compact, append, StoreCall::state(2, 0, 0)}) {
      trial.error = "no error";
      trial.call(call);
      REQUIRE(trial.error == first);
    }
    REQUIRE(trial.disk.operations() == operations);
  }
}

TEST_CASE("3c.62 load() reports the failure of each of its disk operations", "[3c.62]") {
  step(
      "a process is killed with an unsynced vote; each operation of the next load() fails in turn");
  for (std::uint64_t nth = 1; nth <= 12; ++nth) {
    StoreTrial trial(segments_of(1 << 20));
    fill(trial);
    trial.hard_state(2, 3);
    trial.disk.kill();
    SegmentStore store(trial.disk.start());
    trial.disk.fail_at(nth, Errno::io);
    const bool is_loaded = store.load().has_value();
    if (trial.disk.operations() < nth) break;
    check(!is_loaded, "load() returns an error if its operation " + std::to_string(nth) +
                          " fails; its last one was \"" + trial.disk.last() + "\"");
  }
}

TEST_CASE("3c.63 A snapshot is intact even if a larger one was interrupted before it (7)",
          "[3c.63]") {
  step(
      "a process is killed at each operation of a large snapshot; the next one writes a small one");
  for (std::uint64_t stop = 1; stop <= 8 && broken_rules() == 0; ++stop) {
    StoreTrial trial(segments_of(200));
    fill(trial);
    trial.disk.stop_at(stop);
    trial.compact({4, 1}, std::string(2000, 'x'));
    trial.model.story = "killed at \"" + trial.disk.last() + "\"";
    trial.disk.kill();
    trial.reopen();
    trial.compact({8, 1}, "small");
    trial.sync();
    trial.crash(Keep::nothing);
    trial.reopen();
  }
}

TEST_CASE(
    "3c.64 A snapshot at any index keeps all later entries, in whichever segment they are (7)",
    "[3c.64]") {
  for (std::uint64_t index = 1; index <= 12 && broken_rules() == 0; ++index) {
    step("restart with 12 entries in small segments, compact up to entry " + std::to_string(index) +
         ", and crash");
    StoreTrial trial(segments_of(200));
    fill(trial);
    trial.disk.kill();
    trial.reopen();
    trial.compact({index, 1}, "state");
    trial.sync();
    trial.crash(Keep::nothing);
    trial.reopen();
  }
}

TEST_CASE("3c.65 A snapshot without its segment, or a segment without its snapshot, is an error",
          "[3c.65]") {
  for (std::size_t lost = 0; lost < 2; ++lost) {
    StoreTrial trial(segments_of(200));
    fill(trial);
    trial.install({20, 1}, "state");
    REQUIRE(trial.sync());
    const std::vector<std::string> names = trial.disk.names();
    // This check assumes exactly two files. Skip it for a store with another layout.
    if (names.size() != 2) continue;
    step("after a snapshot from the leader, the file " + names[lost] + " is lost");
    trial.disk.lose(names[lost]);
    trial.load();
    if (trial.found) broke_rule("load() reports no error, and returns " + describe(*trial.found));
  }
}

TEST_CASE("3c.66 A new segment begins only when the last one is larger than segment_bytes",
          "[3c.66]") {
  const std::string first = "0000000001.log";
  StoreTrial large(segments_of(1 << 20));
  REQUIRE(large.play({StoreCall::append(log(1, {1})), StoreCall::sync()}));
  // This check assumes the name of the first segment. Skip it for a store that uses other names.
  if (large.disk.names().front() == first) {
    const std::uint64_t size = large.disk.bytes(first).size();
    step(
        "after one entry the first segment has exactly segment_bytes, so it takes the next entry "
        "too");
    StoreTrial trial(segments_of(size));
    for (std::uint64_t index = 1; index <= 2; ++index)
      trial.play({StoreCall::append(log(index, {1})), StoreCall::sync()});
    const std::uint64_t full = trial.disk.bytes(first).size();
    CHECK(full >= size + patina::raft::record_head_bytes + 24);
    step("now it is larger, so the third entry goes into a new segment");
    trial.play({StoreCall::append(log(3, {1})), StoreCall::sync()});
    CHECK(trial.disk.bytes(first).size() == full);
  }
}
