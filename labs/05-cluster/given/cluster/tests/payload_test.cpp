// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Traces of whole clusters are read by people.
#include <patina/cluster/frame.hpp>
#include <patina/codecs/question_codecs.hpp>
#include <testkit/cluster/members.hpp>

#include <testkit/catch.hpp>

#include <string>

using namespace testkit::cluster;
using namespace patina::cluster;
namespace raft = patina::raft;

namespace {

std::string told(FrameKind kind, std::string payload) {
  Frame frame;
  frame.kind = kind;
  frame.id = kind == FrameKind::message ? 0 : 5;
  frame.payload = std::move(payload);
  return describe_frame(encode(frame));
}

}  // namespace

TEST_CASE("A trace tells in words what nodes say to each other") {
  const auto tells = members(3);  // tests of whole nodes begin like this
  raft::Message vote;
  vote.type = raft::MessageType::request_vote;
  vote.from = NodeId{1};
  vote.to = NodeId{2};
  vote.term = raft::Term{4};
  ByteWriter message;
  for (const std::uint64_t group : {7, 8, 9, 10}) {
    message.byte(patina::cluster::detail::raft_message);
    message.number(group);
    put(message, vote);
  }
  const std::string text = told(FrameKind::message, std::move(message).take());
  CHECK(text.find("region 7: " + raft::describe(vote) + "; region 8: ") == 0);
  CHECK(text.ends_with("; and 1 more"));
  CHECK(told(FrameKind::question, to_bytes(Question(FindRegion{"k", false}))) ==
        "question 5 find-region");
  CHECK(told(FrameKind::question, "get k") == "question 5 \"get k\"");
}
