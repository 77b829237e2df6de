// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3b: what a follower does with the entries of append_entries (paper, 5.3).
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/solo.hpp>

#include <cstdint>
#include <vector>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::features_up_to;
using Terms = std::vector<std::uint64_t>;

namespace {

Solo follower(std::uint64_t term, const Terms& terms) {
  return Solo::with(2, 3, features_up_to('b'), term, log(1, terms));
}

}  // namespace

TEST_CASE("3b.01 A follower appends entries that continue its own log (5.3)", "[3b.01]") {
  Solo node = follower(1, {1});
  step("the leader of term 2 sends two entries after 1:1");
  const Message answer = node.answer(append(1, 2, {1, 1}, log(2, {1, 2})));
  CHECK(answer.type == MessageType::append_response);
  CHECK(answer.is_granted);
  CHECK(answer.term == Term{2});
  CHECK(node.entries() == log(1, {1, 1, 2}));
}

TEST_CASE("3b.02 A follower refuses entries if it does not have the entry before them (5.3)",
          "[3b.02]") {
  Solo node = follower(2, {1, 1});
  step("entries after 3:2: this log is too short");
  const Message too_short = node.answer(append(1, 2, {3, 2}, log(4, {2})));
  CHECK_FALSE(too_short.is_granted);
  CHECK(too_short.log_index == Index{3});
  step("entries after 2:2: this log has an entry of another term there");
  const Message another = node.answer(append(1, 2, {2, 2}, log(3, {2})));
  CHECK_FALSE(another.is_granted);
  CHECK(another.log_index == Index{2});
  step("the same message without entries: a follower must refuse such a heartbeat too");
  CHECK_FALSE(node.answer(append(1, 2, {3, 2})).is_granted);
  CHECK_FALSE(node.answer(append(1, 2, {2, 2})).is_granted);
  CHECK(node.entries() == log(1, {1, 1}));
}

TEST_CASE(
    "3b.03 A follower removes an entry that conflicts with the leader's, and all entries after it "
    "(5.3)",
    "[3b.03]") {
  Solo node = follower(3, {1, 2, 2, 2});
  step("the leader of term 3 has another entry at index 2, and none after it");
  const Message answer = node.answer(append(1, 3, {1, 1}, log(2, {3})));
  CHECK(answer.is_granted);
  CHECK(node.entries() == log(1, {1, 3}));
}

TEST_CASE(
    "3b.04 A follower keeps entries that agree, and also its entries after the message's last one "
    "(5.3)",
    "[3b.04]") {
  Solo node = follower(1, {1, 1, 1, 1});
  step("a message repeats entry 2, and does not speak of entries 3 and 4");
  CHECK(node.answer(append(1, 1, {1, 1}, log(2, {1}))).is_granted);
  CHECK(node.entries() == log(1, {1, 1, 1, 1}));
  step("a message without entries, after entry 1");
  CHECK(node.answer(append(1, 1, {1, 1})).is_granted);
  CHECK(node.entries() == log(1, {1, 1, 1, 1}));
}

TEST_CASE("3b.05 Messages that arrive late or twice remove no entries (5.3)", "[3b.05]") {
  Solo node = follower(0, {});
  const Message first = append(1, 1, {}, log(1, {1}));
  const Message both = append(1, 1, {}, log(1, {1, 1}));
  const Message third = append(1, 1, {2, 1}, log(3, {1}));
  step("the second message overtakes the first; a third follows");
  CHECK(node.answer(both).is_granted);
  CHECK(node.answer(third).is_granted);
  step("now the first one arrives, and then all of them once more");
  for (const Message& late : {first, both, third, first}) {
    CHECK(node.answer(late).is_granted);
    CHECK(node.entries() == log(1, {1, 1, 1}));
  }
}

TEST_CASE(
    "3b.06 Every log agrees with a leader's at index 0, and an empty log agrees nowhere else (5.3)",
    "[3b.06]") {
  Solo node = follower(0, {});
  step("the second entry arrives before the first");
  CHECK_FALSE(node.answer(append(1, 1, {1, 1}, log(2, {1}))).is_granted);
  CHECK(node.entries().empty());
  step("the first entry continues 0:0, and then the second one continues the first");
  CHECK(node.answer(append(1, 1, {0, 0}, log(1, {1}))).is_granted);
  CHECK(node.answer(append(1, 1, {1, 1}, log(2, {1}))).is_granted);
  CHECK(node.entries() == log(1, {1, 1}));
}

TEST_CASE(
    "3b.53 A follower that refuses a message changes neither its log nor its commit_index (5.3)",
    "[3b.53]") {
  Solo node = follower(2, {1, 1, 2, 2});
  for (const At previous : {At{3, 3}, At{3, 1}, At{6, 3}}) {
    const Message message = append(1, 3, previous, log(previous.index + 1, {3}), 3);
    step("a log of the terms 1 1 2 2 gets: " + describe(message));
    CHECK_FALSE(node.answer(message).is_granted);
    CHECK(node.glance().commit == Index{0});
    CHECK(node.terms() == Terms{1, 1, 2, 2});
  }
}

TEST_CASE(
    "3b.54 Entries up to the log's base are skipped, and the follower agrees at least up to the "
    "base (7)",
    "[3b.54]") {
  Restored restored;
  restored.hard_state.term = Term{2};
  restored.snapshot = snapshot({4, 2}, voters_up_to(3), "state");
  restored.entries = log(5, {2, 2});
  Solo node(follower(2, {}).config(), restored);
  step("a log has the base 4:2 and entries 5 and 6; a message ends with entry 2");
  const Message early = node.answer(append(1, 3, {1, 1}, log(2, {1})));
  CHECK(early.is_granted);
  CHECK(early.log_index == Index{4});
  step("a message brings entries 3 to 6, and its entry 6 conflicts");
  const Message across = node.answer(append(1, 3, {2, 1}, log(3, {2, 2, 2, 3})));
  CHECK(across.is_granted);
  CHECK(across.log_index == Index{6});
  CHECK(node.entries() == log(5, {2, 3}));
}
