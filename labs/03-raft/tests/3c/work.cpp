// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3c: the functions of persist.hpp, called on a State one by one.
#include <testkit/catch.hpp>
#include <testkit/raft/messages.hpp>
#include <testkit/raft/noted_readies.hpp>
#include <testkit/raft/print.hpp>

#include <patina/raft/raft.hpp>

#include <cstdint>
#include <string>
#include <vector>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::features_up_to;
using patina::raft::IndexRange;
using patina::raft::State;
using testkit::noted_readies::has_work;
using testkit::noted_readies::on_persisted;
using testkit::noted_readies::take_ready;
using testkit::noted_readies::waits_for_disk;

namespace {

// Node 1 has just started in term 3, without a vote, and has four entries on disk.
State started() {
  Config config;
  config.id = NodeId{1};
  config.configuration = voters_up_to(3);
  config.features = features_up_to('c');
  State state(config);
  state.current_term = Term{3};
  for (const Entry& each : log(1, {1, 1, 1, 1})) state.log.append(each);
  state.log.mark_written();
  state.persistence.begin({Term{3}, NodeId{}, Index{}}, state.log.last());
  return state;
}

// Truncates the log from index `first` on, and appends entries with the given terms.
void replace(State& state, std::uint64_t first, const std::vector<std::uint64_t>& terms) {
  state.log.truncate_from(Index{first});
  for (const Entry& each : log(first, terms)) state.log.append(each);
}

// Takes a Ready, reports it as persisted, and returns it.
Ready write_all(State& state) {
  REQUIRE(has_work(state));
  Ready ready = take_ready(state);
  on_persisted(state, ready.number);
  const bool has_work_after_its_ready_was_taken = has_work(state);
  CHECK_FALSE(has_work_after_its_ready_was_taken);
  return ready;
}

bool waits(const State& state, MessageType type) {
  return waits_for_disk(state, message(type, 1, state.current_term.value()));
}

}  // namespace

TEST_CASE(
    "3c.51 Answers and RequestVote always wait for the disk, a leader's messages only for its term",
    "[3c.51]") {
  State state = started();
  step("the node's term is on disk: requests for votes and all answers wait, refusals too");
  CHECK(waits(state, MessageType::request_vote));
  CHECK(waits(state, MessageType::vote_response));
  CHECK(waits(state, MessageType::append_response));
  CHECK(waits(state, MessageType::chunk_response));
  step("a leader's messages do not wait");
  CHECK_FALSE(waits(state, MessageType::append_entries));
  CHECK_FALSE(waits(state, MessageType::install_snapshot));
  step("the node has a new term, which is handed to the host but not on disk yet");
  state.current_term = Term{4};
  const Ready ready = take_ready(state);
  CHECK(waits(state, MessageType::append_entries));
  CHECK(waits(state, MessageType::install_snapshot));
  CHECK(waits(state, MessageType::timeout_now));
  step("a pre-vote does not wait even then");
  CHECK_FALSE(waits(state, MessageType::pre_vote));
  step("the new term is on disk");
  on_persisted(state, ready.number);
  CHECK_FALSE(waits(state, MessageType::append_entries));
}

TEST_CASE(
    "3c.52 A new term alone and a new vote alone are synced; a new commit index is written without "
    "a sync",
    "[3c.52]") {
  State state = started();
  CHECK_FALSE(has_work(state));
  step("only the term changes; this is the first Ready");
  state.current_term = Term{4};
  const Ready term = write_all(state);
  CHECK(term.number == 1);
  CHECK(term.must_sync);
  step("only the vote changes");
  state.voted_for = NodeId{2};
  const Ready vote = write_all(state);
  CHECK(vote.number == 2);
  CHECK(vote.must_sync);
  step("only the commit index changes");
  state.commit_index = Index{2};
  const Ready commit = write_all(state);
  CHECK_FALSE(commit.must_sync);
  CHECK(commit.committed == IndexRange{Index{1}, Index{2}});
  REQUIRE(commit.hard_state.has_value());
  CHECK(*commit.hard_state == HardState{Term{4}, NodeId{2}, Index{2}});
}

TEST_CASE(
    "3c.53 A snapshot goes into one Ready, which asks for a sync only if the leader sent the "
    "snapshot",
    "[3c.53]") {
  State state = started();
  for (const bool is_install : {true, false}) {
    step(is_install ? "the only news is a snapshot from the leader"
                    : "the only news is the node's own snapshot");
    state.persistence.snapshot = snapshot({2, 1}, voters_up_to(3), "state");
    if (is_install) state.persistence.is_install = true;
    const Ready ready = write_all(state);
    REQUIRE(ready.snapshot != nullptr);
    CHECK(ready.is_install == is_install);
    CHECK(ready.must_sync == is_install);
  }
}

TEST_CASE("3c.54 New entries, committed entries and messages are each work for a Ready, also alone",
          "[3c.54]") {
  State state = started();
  step("the only news is an entry");
  replace(state, 5, {3});
  CHECK(write_all(state).append == IndexRange{Index{5}, Index{5}});
  step("the only news is a message that need not wait");
  state.outbox.now.push_back(append(1, 3));
  CHECK(write_all(state).now.size() == 1);
  step("the only news is a message that waits for the disk");
  state.outbox.after_persist.push_back(vote(1, 3));
  CHECK(write_all(state).after_persist.size() == 1);
  step("a node restarts with commit index 3 on disk, and has applied nothing yet");
  State restarted = started();
  restarted.commit_index = Index{3};
  restarted.persistence.begin({Term{3}, NodeId{}, Index{3}}, Index{4});
  CHECK(write_all(restarted).committed == IndexRange{Index{1}, Index{3}});
}

TEST_CASE("3c.55 durable_index counts the entries of a written Ready, and none that came meanwhile",
          "[3c.55]") {
  State state = started();
  step("a node starts with four entries on disk");
  CHECK(durable_index(state) == Index{4});
  step("entry 5 is handed to the host, and entry 6 comes during the write");
  replace(state, 5, {3});
  const Ready ready = take_ready(state);
  replace(state, 6, {3});
  CHECK(durable_index(state) == Index{4});
  step("the Ready with entry 5 is on disk");
  on_persisted(state, ready.number);
  CHECK(durable_index(state) == Index{5});
}

TEST_CASE("3c.56 durable_index does not count a replaced entry until its replacement is on disk",
          "[3c.56]") {
  State state = started();
  step("four entries are on disk, and entries 3 and 4 are replaced");
  replace(state, 3, {2, 2});
  CHECK(durable_index(state) == Index{2});
  step("the new entries are handed to the host");
  const Ready ready = take_ready(state);
  CHECK(durable_index(state) == Index{2});
  step("during the write entry 4 is replaced again; then the Ready is on disk");
  replace(state, 4, {3});
  on_persisted(state, ready.number);
  CHECK(durable_index(state) == Index{3});
  step("the next Ready is on disk");
  write_all(state);
  CHECK(durable_index(state) == Index{4});
}
