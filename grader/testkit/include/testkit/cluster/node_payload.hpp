// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What whole nodes say to each other, as traces tell it: "region 2: append 1>3 term 4 ...", or the
// kind of a question. Without it, a trace shows bytes.
//
// Interface:
//   tell_node_payload(kind, payload)   empty: it is none of a node
// Thread rule: pure functions.
#pragma once

#include <patina/cluster/codec.hpp>
#include <patina/cluster/raft_codec.hpp>
#include <server/node/served_question.hpp>
#include <server/raftstore/raft_transport.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace testkit::cluster {

std::string tell_raft(std::string_view payload);

std::string tell_node_payload(std::string_view kind, std::string_view payload);

}  // namespace testkit::cluster
