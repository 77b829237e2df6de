// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3h: a node's state just after it starts, and which outgoing messages must wait until an earlier
// Ready is on disk.
#include <testkit/catch.hpp>
#include <testkit/raft/messages.hpp>
#include <testkit/raft/noted_readies.hpp>
#include <testkit/raft/print.hpp>

#include <patina/raft/raft.hpp>

#include <cstdint>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::State;
using testkit::noted_readies::on_ready_taken;
using testkit::noted_readies::on_written;
using testkit::noted_readies::take_ready;
using testkit::noted_readies::waits_for_write;
using testkit::noted_readies::written_index;

namespace {

// Node 1 has just started in term 3, and has four entries on disk.
State started() {
  Config config;
  config.id = NodeId{1};
  config.configuration = voters_up_to(3);
  config.features = patina::raft::features_up_to('h');
  State state(config);
  state.current_term = Term{3};
  for (const Entry& each : log(1, {1, 1, 1, 1})) state.log.append(each);
  state.log.mark_written();
  state.persistence.begin({Term{3}, NodeId{}, Index{}}, state.log.last());
  state.writes.begin(Term{3}, state.log.last());
  return state;
}

// Sets the node's term to `term`, takes a Ready as the host would, and returns the Ready's number.
std::uint64_t hand_out(State& state, std::uint64_t term) {
  state.current_term = Term{term};
  const Ready ready = take_ready(state);
  on_ready_taken(state, ready);
  return ready.number;
}

bool waits(const State& state, MessageType type) {
  return waits_for_write(state, message(type, 1, state.current_term.value()));
}

}  // namespace

TEST_CASE(
    "3h.39 The log with which a node starts counts as written, also after a Ready without entries",
    "[3h.39]") {
  State state = started();
  step("a node starts with four entries on disk");
  CHECK(written_index(state) == Index{4});
  step("a Ready with a new term and no entries is handed out, and then it is on disk");
  const std::uint64_t number = hand_out(state, 4);
  CHECK(written_index(state) == Index{4});
  on_written(state, number);
  CHECK(written_index(state) == Index{4});
}

TEST_CASE(
    "3h.40 Votes and acknowledgements always wait, a leader's messages only for its term, "
    "pre-votes never",
    "[3h.40]") {
  State state = started();
  step("the node's term is on disk: these wait all the same, refusals too");
  CHECK(waits(state, MessageType::request_vote));
  CHECK(waits(state, MessageType::vote_response));
  CHECK(waits(state, MessageType::append_response));
  step("a leader's messages and the answer to a piece do not wait");
  for (const MessageType type : {MessageType::append_entries, MessageType::install_snapshot,
                                 MessageType::timeout_now, MessageType::chunk_response})
    check(!waits(state, type), std::string(name_of(type)) + " does not wait");
  step("a new term is handed out, but not on disk: now they wait");
  hand_out(state, 4);
  for (const MessageType type : {MessageType::append_entries, MessageType::install_snapshot,
                                 MessageType::timeout_now, MessageType::chunk_response})
    check(waits(state, type), std::string(name_of(type)) + " waits");
  step("pre-votes and their answers do not wait even then");
  CHECK_FALSE(waits(state, MessageType::pre_vote));
  CHECK_FALSE(waits(state, MessageType::pre_vote_response));
}

TEST_CASE("3h.41 A term is on disk when a Ready with this term is, not when an earlier Ready is",
          "[3h.41]") {
  State state = started();
  const std::uint64_t first = hand_out(state, 4);
  hand_out(state, 5);
  const std::uint64_t third = hand_out(state, 6);
  step("three Readies with the terms 4, 5 and 6 are handed out; the first is on disk");
  on_written(state, first);
  CHECK(waits(state, MessageType::append_entries));
  step("the third is on disk, and nothing was said about the second");
  on_written(state, third);
  CHECK_FALSE(waits(state, MessageType::append_entries));
}
