// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3f: calls stamp_session and is_of_this_session directly, on a State that the test has built.
#include <testkit/catch.hpp>
#include <testkit/raft/changing.hpp>
#include <testkit/raft/print.hpp>

#include <patina/raft/raft.hpp>

#include <cstdint>
#include <string>

using namespace testkit;
using namespace testkit::raft;

namespace {

// Node 1 has received session number 8 from a leader. It uses session number 5 for its peer, node
// 2.
patina::raft::State with_sessions() {
  Config config;
  config.id = NodeId{1};
  config.configuration = voters_up_to(2);
  config.features = changing();
  patina::raft::State state(config);
  state.heard_session = 8;
  state.peers.resize(1);
  state.peers[0].id = NodeId{2};
  state.peers[0].session = 5;
  return state;
}

std::uint64_t stamp_on(MessageType type, Role role) {
  patina::raft::State state = with_sessions();
  state.role = role;
  state.leader = NodeId{role == Role::leader ? 1U : 2U};
  if (role != Role::leader) state.peers.clear();
  Message sent = message(type, 1, 1);
  sent.to = NodeId{2};
  stamp_session(state, sent);
  return sent.session;
}

}  // namespace

TEST_CASE("3f.37 Entries and snapshots carry the peer's session, and the answers to both echo it",
          "[3f.37]") {
  step("a leader sends to a peer whose session is 5");
  CHECK(stamp_on(MessageType::append_entries, Role::leader) == 5);
  CHECK(stamp_on(MessageType::install_snapshot, Role::leader) == 5);
  step("a follower whose heard_session is 8 answers");
  CHECK(stamp_on(MessageType::append_response, Role::follower) == 8);
  CHECK(stamp_on(MessageType::chunk_response, Role::follower) == 8);
}

TEST_CASE(
    "3f.38 Only an answer with exactly the peer's session is of this session, whether it agrees or "
    "refuses",
    "[3f.38]") {
  patina::raft::State state = with_sessions();
  state.role = Role::leader;
  for (Message reply :
       {accept(2, 1, 1), refuse(2, 1, 1, {1, 0}), message(MessageType::chunk_response, 2, 1)}) {
    for (const std::uint64_t session : {0, 4, 5, 6}) {
      step("the peer's session is 5; this answer has " + std::to_string(session) + ": " +
           describe(reply));
      reply.session = session;
      CHECK(is_of_this_session(state, reply) == (session == 5));
    }
  }
}
