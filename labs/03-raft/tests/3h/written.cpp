// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3h: up to where a log is on disk, when several Readies are on their way there.
#include <testkit/catch.hpp>
#include <testkit/raft/disk_model.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/sequences.hpp>

#include <patina/raft/raft.hpp>

#include <cstdint>
#include <vector>

using namespace testkit;
using namespace testkit::raft;
using namespace testkit::raft::on_disk;

TEST_CASE("3h.01 The log counts as written up to the last Ready that the disk has confirmed",
          "[3h.01]") {
  Log log;
  log.replace(1, {1, 1, 1});
  const auto first = log.take();
  log.replace(4, {1, 1});
  const auto second = log.take();
  log.replace(6, {1});
  CHECK(log.written() == 0);
  step("the first Ready is on disk");
  log.persist(first);
  CHECK(log.written() == 3);
  log.persist(second);
  CHECK(log.written() == 5);
  step("entries that were not handed out are not on disk");
  CHECK(log.state.log.last() == Index{6});
}

TEST_CASE(
    "3h.02 When a Ready is on disk, all earlier ones are too; a repeated confirmation changes "
    "nothing",
    "[3h.02]") {
  Log log;
  std::vector<std::uint64_t> numbers;
  for (std::uint64_t i = 1; i <= 5; ++i) {
    log.replace(i, {1});
    numbers.push_back(log.take());
  }
  step("the third Ready is on disk, and nothing was said about the others");
  log.persist(numbers[2]);
  CHECK(log.written() == 3);
  step("the first and the third Ready are confirmed once more");
  log.persist(numbers[0]);
  log.persist(numbers[2]);
  CHECK(log.written() == 3);
  log.persist(numbers[4]);
  CHECK(log.written() == 5);
}

TEST_CASE(
    "3h.03 An entry that was replaced after it was handed to the disk does not count as written",
    "[3h.03]") {
  Log log;
  log.replace(1, {1, 1, 1, 1});
  log.persist(log.take());
  step("5 to 7 of term 2 are being written when 5 of term 3 takes their place, then 6 and 7 come");
  log.replace(5, {2, 2, 2});
  const auto old = log.take();
  log.replace(5, {3});
  CHECK(log.written() == 4);
  const auto fresh = log.take();
  log.replace(6, {3, 3});
  const auto rest = log.take();
  step("the old entries are on disk");
  log.persist(old);
  CHECK(log.written() == 4);
  step("the new entry is on disk, and then the others");
  log.persist(fresh);
  CHECK(log.written() == 5);
  log.persist(rest);
  CHECK(log.written() == 7);
}

TEST_CASE("3h.04 A replaced entry no longer counts as written, even if it was on disk", "[3h.04]") {
  Log log;
  log.replace(1, {1, 1, 1, 1});
  log.persist(log.take());
  CHECK(log.written() == 4);
  step("3 is replaced, and not handed out yet");
  log.replace(3, {2});
  CHECK(log.written() == 2);
  const auto number = log.take();
  CHECK(log.written() == 2);
  log.persist(number);
  CHECK(log.written() == 3);
}

TEST_CASE(
    "3h.05 An entry that was removed and came back counts only when it is written again (etcd's "
    "ABA)",
    "[3h.05]") {
  Log log;
  log.replace(1, {1, 2});
  const auto first = log.take();
  step("2 of term 2 gives way to 2 of term 3; then a leader of term 4 brings the old one back");
  log.replace(2, {3});
  log.take();
  log.replace(2, {2});
  const auto third = log.take();
  step("the disk has it now, and is about to overwrite it");
  log.persist(first);
  CHECK(log.written() == 1);
  log.persist(third);
  CHECK(log.written() == 2);
}

TEST_CASE(
    "3h.06 Until the leader's snapshot is on disk, the log that it replaces does not count as "
    "written",
    "[3h.06]") {
  Log log;
  log.replace(1, {1, 1, 2, 2, 2, 2, 2, 2});
  log.persist(log.take());
  CHECK(log.written() == 8);
  step("the disk holds a log whose sixth entry is another than the snapshot's");
  Message message = install(2, 3, snapshot({6, 3}, voters_up_to(3), "state"));
  message.to = NodeId{1};
  log.state.current_term = Term{3};
  patina::raft::on_install_snapshot(log.state, message);
  CHECK(log.written() == 0);
  const auto number = log.take();
  CHECK(log.written() == 0);
  log.persist(number);
  CHECK(log.written() == 6);
}

TEST_CASE("3h.07 An entry that is compacted away during its write still counts as written",
          "[3h.07]") {
  step("entries 1 to 5 are being written when the log is compacted up to entry 4");
  Log log;
  log.replace(1, {1, 1, 1, 1, 1});
  log.state.commit_index = Index{4};
  const auto first = log.take();
  log.state.applied_index = Index{4};
  patina::raft::compact_log(log.state, Index{4}, Bytes("state"));
  log.replace(6, {1});
  const auto second = log.take();
  log.persist(first);
  CHECK(log.written() == 5);
  log.persist(second);
  CHECK(log.written() == 6);
}

TEST_CASE(
    "3h.38 After any replacements and snapshots, an entry counts as written once its own Ready is "
    "on disk",
    "[3h.38]") {
  for (const bool is_snapshot : {false, true}) {
    Log log;
    log.replace(1, {1, 1, 1});
    const auto first = log.take();
    log.replace(4, {1, 1});
    const auto second = log.take();
    step(std::string("entries 1 to 3 and 4 to 5 are being written; a third Ready ") +
         (is_snapshot ? "installs a snapshot of 4:2" : "replaces entry 2"));
    log.state.current_term = Term{2};
    if (is_snapshot)
      patina::raft::on_install_snapshot(log.state,
                                        install(2, 2, snapshot({4, 2}, voters_up_to(3), "state")));
    if (!is_snapshot) log.replace(2, {2, 2, 2, 2});
    log.take();
    step("the first Ready is on disk, and then the second");
    log.persist(first);
    CHECK(log.written() == (is_snapshot ? 0U : 1U));
    log.persist(second);
    CHECK(log.written() == (is_snapshot ? 0U : 1U));
  }
  using M = DiskModel;
  check_sequences<M>(
      {&M::receive, &M::take, &M::confirm, &M::change_term, &M::compact, &M::install_snapshot},
      10'000, Shrink::numbers);
}
