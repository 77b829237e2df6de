// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3c: disks that are full, that fail and that lie; and what a store does not ask of them.
#include <testkit/catch.hpp>

#include <patina/raft/segment_store.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/store_trial.hpp>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::SegmentStore;
using patina::storage::Errno;

namespace {

std::unique_ptr<patina::raft::LogStore> make(patina::storage::Directory& files) {
  return std::make_unique<SegmentStore>(files);
}
std::unique_ptr<patina::raft::LogStore> make_small(patina::storage::Directory& files) {
  return std::make_unique<SegmentStore>(files, 400);
}

// Five files' worth, all of it synced.
void fill(StoreTrial& trial) {
  trial.append(log(1, {1, 1, 1, 1, 1, 1}));
  trial.hard_state(2, 3, 4);
  trial.sync();
  trial.compact({4, 1}, "four");
  trial.append(log(7, {2, 2, 2, 2, 2, 2}));
  trial.sync();
  trial.append(log(13, {2, 2, 2}));
  trial.hard_state(3, 1, 9);
  trial.sync();
}

// Is it the same term, vote and log? A snapshot may be missing where all entries are there.
bool is_no_lie(const Restored& found, const Restored& known) {
  if (are_equal(found, known)) return true;
  if (found.snapshot != nullptr || found.entries.size() < known.entries.size()) return false;
  const auto behind = static_cast<std::ptrdiff_t>(known.entries.size());
  return found.hard_state == known.hard_state && found.entries.front().index == Index{1} &&
         std::equal(known.entries.begin(), known.entries.end(), found.entries.end() - behind);
}

// A disk may also lose a write, and show zeros in its place. That is not the end of the log.
void check_zeroed_record(const std::string& name, std::uint64_t offset, std::uint64_t size) {
  StoreTrial trial(make_small);
  fill(trial);
  trial.append(log(16, {3}));
  trial.sync();
  const std::string bytes(trial.disk.bytes(name));
  for (std::uint64_t byte = offset; byte < offset + size; ++byte)
    for (int bit = 0; bit < 8; ++bit)
      if ((static_cast<unsigned char>(bytes.at(byte)) >> bit & 1) != 0)
        trial.disk.flip(name, byte, bit);
  trial.load();
  if (trial.found && !are_equal(*trial.found, trial.model.now()))
    broke_rule("the record at offset " + std::to_string(offset) + " of " + name +
               " turned into zeros, and load() returned " + describe(*trial.found) +
               " instead of " + describe(trial.model.now()));
}

}  // namespace

TEST_CASE(
    "3c.29 If a bit of synced data has flipped, the store reports it, and never uses the data",
    "[3c.29]") {
  StoreTrial whole(make_small);
  fill(whole);
  step("flip a bit of each byte that was synced before the last sync, and load the store");
  std::uint64_t reported = 0, unseen = 0, tried = 0;
  for (const std::string& name : whole.disk.names()) {
    const std::uint64_t size = whole.disk.bytes(name).size();
    for (std::uint64_t byte = 0; byte < size; ++byte) {
      StoreTrial trial(make_small);
      fill(trial);
      trial.append(log(16, {3}));
      trial.sync();
      trial.disk.flip(name, byte, static_cast<int>(byte % 8));
      trial.load();
      ++tried;
      if (!trial.found) {
        ++reported;
        CHECK_FALSE(trial.error.empty());
      } else if (are_equal(*trial.found, trial.model.now())) {
        ++unseen;  // a byte that carries nothing
      } else {
        broke_rule("bit " + std::to_string(byte % 8) + " of byte " + std::to_string(byte) + " of " +
                   name + " turned, and load() gave back " + describe(*trial.found) +
                   " for what was " + describe(trial.model.now()));
        return;
      }
    }
  }
  CHECK(reported > 0);
  CHECK(unseen < tried / 2);
  step("each synced record in turn is overwritten with zeros");
  for (const std::string& name : whole.disk.names()) {
    const std::string bytes(whole.disk.bytes(name));
    for (std::uint64_t offset = 0; offset < bytes.size() && broken_rules() == 0; ++offset)
      if (const auto record = patina::raft::read_record(bytes, offset))
        check_zeroed_record(name, offset, record->size);
  }
}

TEST_CASE("3c.30 A missing file is reported if the log needs it", "[3c.30]") {
  StoreTrial whole(make_small);
  fill(whole);
  const std::vector<std::string> names = whole.disk.names();
  step("if there are several files, lose each of them in turn, except for the newest");
  for (std::size_t i = 0; names.size() > 1 && i < names.size(); ++i) {
    StoreTrial trial(make_small);
    fill(trial);
    trial.append(log(16, {3, 3, 3, 3, 3, 3}));
    trial.append(log(22, {3}));
    trial.sync();
    trial.disk.lose(names[i]);
    trial.load();
    if (!trial.found) continue;
    check(is_no_lie(*trial.found, trial.model.now()),
          "without " + names[i] + " load() reports an error, but it gave back " +
              describe(*trial.found));
  }
  CHECK(broken_rules() == 0);
}

TEST_CASE(
    "3c.31 After a failed sync a store refuses all work, because a second sync would lie (ATC "
    "2020)",
    "[3c.31]") {
  StoreTrial trial(make);
  trial.append(log(1, {1, 1}));
  trial.sync();
  step("the sync of a vote fails; the kernel forgets the pages and calls them clean");
  trial.hard_state(2, 3);
  trial.disk.fail_at(1, Errno::io);
  CHECK_FALSE(trial.sync());
  CHECK_FALSE(trial.error.empty());
  step("call the store again: each call fails, and the disk gets no request");
  const std::uint64_t before = trial.disk.operations();
  CHECK_FALSE(trial.sync());
  CHECK_FALSE(trial.append(log(3, {2})));
  CHECK_FALSE(trial.hard_state(2, 3));
  CHECK_FALSE(trial.sync());
  CHECK(trial.disk.operations() == before);
  step("the power fails: all data that was synced before is still there");
  trial.crash(Keep::nothing);
  trial.reopen();
}

TEST_CASE("3c.32 A full disk is an error, and all data that was synced before is still there",
          "[3c.32]") {
  StoreTrial trial(make_small);
  trial.hard_state(2, 3);
  trial.append(log(1, {1, 2}));
  trial.sync();
  step("no space is left in the middle of a write");
  trial.disk.fail_at(1, Errno::no_space);
  const bool is_taken = trial.append(log(3, {2, 2, 2}));
  CHECK_FALSE((is_taken && trial.sync()));
  check(trial.error.find("no space") != std::string::npos,
        "the error says what the disk said: \"no space\". It says: " + trial.error);
  CHECK_FALSE(trial.sync());
  step("there is space again, and the process restarts");
  trial.disk.kill();
  trial.reopen();
  REQUIRE(trial.found.has_value());
  CHECK(trial.append(trial.found->entries.size() == 2 ? log(3, {2}) : log(4, {2})));
  CHECK(trial.sync());
  trial.crash(Keep::nothing);
  trial.reopen();
}

TEST_CASE("3c.33 A store reports the failure of every disk operation", "[3c.33]") {
  const Script script = {StoreCall::append(log(1, {1, 1, 1, 1, 1, 1, 1})), StoreCall::sync(),
                         StoreCall::state(2, 3, 0), StoreCall::append(log(8, {2, 2})),
                         StoreCall::sync(), StoreCall::append(log(9, {3})),
                         StoreCall::snapshot(snapshot({8, 2}, voters_up_to(3), "8"), true),
                         StoreCall::snapshot(snapshot({20, 3}, voters_up_to(3), "20"), false),
                         StoreCall::sync()};
  StoreTrial whole(make_small);
  const std::uint64_t loaded = whole.disk.operations();
  whole.play(script);
  const std::uint64_t count = whole.disk.operations() - loaded;
  step("let each of its " + std::to_string(count) + " operations fail in turn");
  for (std::uint64_t nth = 1; nth <= count; ++nth) {
    StoreTrial trial(make_small);
    trial.disk.fail_at(nth, Errno::io);
    const bool is_done = trial.play(script);
    const std::string failed = trial.disk.last();
    trial.model.story = "operation " + std::to_string(nth) + " failed, \"" + failed + "\"";
    check(!is_done || failed.find("remove") == 0, "operation " + std::to_string(nth) + ", \"" +
                                                      failed +
                                                      "\", failed, and a call reports this");
    if (is_done) continue;
    trial.crash(nth % 2 == 0 ? Keep::nothing : Keep::part, nth);
    trial.reopen();
    if (broken_rules() != 0) break;
  }
  CHECK(broken_rules() == 0);
}

TEST_CASE("3c.34 A call of sync() syncs the disk once, and not at all if nothing was written",
          "[3c.34]") {
  StoreTrial trial(make);
  trial.append(log(1, {1}));
  trial.sync();
  step("a hundred times: hard state and entries, then sync");
  const std::uint64_t before = trial.disk.syncs();
  for (std::uint64_t i = 2; i < 102; ++i) {
    trial.append(log(i, {1}));
    trial.hard_state(1, 2, i);
    trial.sync();
  }
  CHECK(trial.disk.syncs() - before <= 110);
  step("sync a hundred times without a write");
  const std::uint64_t idle = trial.disk.syncs();
  for (int i = 0; i < 100; ++i) trial.sync();
  CHECK(trial.disk.syncs() == idle);
}

// An operation fails, the process begins anew, and after that the power goes.
static void fail_restart_and_crash(const StoreTrial::Make& make, const Script& script,
                                   std::uint64_t nth) {
  StoreTrial trial(make);
  trial.disk.fail_at(nth, Errno::io);
  if (trial.play(script)) return;
  trial.model.story = "operation " + std::to_string(nth) + " failed, \"" + trial.disk.last() +
                      "\"; then the process began anew, and after that the power went";
  trial.disk.kill();
  trial.reopen();
  trial.crash(Keep::nothing);
  trial.reopen();
}

TEST_CASE(
    "3c.49 After a failed sync and a restart, a store makes data durable before it uses the data "
    "(ATC 2020)",
    "[3c.49]") {
  const Script script = {StoreCall::append(log(1, {1, 1, 1})), StoreCall::sync(),
                         StoreCall::state(2, 3, 0), StoreCall::sync(),
                         StoreCall::append(log(3, {2, 2})), StoreCall::sync(),
                         StoreCall::append(log(5, {2})), StoreCall::state(3, 1, 4),
                         StoreCall::sync()};
  step("let each operation fail; after a sync that failed the kernel calls its pages clean");
  for (std::uint64_t nth = 1; nth <= 20 && broken_rules() == 0; ++nth) {
    fail_restart_and_crash(make, script, nth);
    fail_restart_and_crash(make_small, script, nth);
  }
  CHECK(broken_rules() == 0);
}
