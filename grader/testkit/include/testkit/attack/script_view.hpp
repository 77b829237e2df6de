// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// view_of() computes all that the Break Raft page shows. It runs natively and in WebAssembly
// (decision 0078).
//
// A request is "RAFT SCRIPT". RAFT chooses the implementation: 1 to 8 for a faulty Raft of task 3j,
// 0 for the correct Raft, or 3a to 3i for the correct Raft with the features of that task. The view
// is one line of JSON, {"records": [...]}, and each record has a type:
//   error, failure   the script is refused, or the nodes have failed; no other record follows
//   command          one for each command
//   frame            begins a picture of the cluster. There is one before the last command, one
//                    whenever all messages of the previous picture have left the network, and one
//                    at the end
//   node, message    the picture's nodes, and its messages in flight
//   arrival, loss, read    what happened after that picture
//   after, sent      a node's state after an input, such as an arrival, and the messages it sent
//   right            a node's state when the correct Raft plays the same script; present only if
//                    that run differs from the faulty Raft's run
//   harm             what ended the run
//   end              how many commands were played
// Thread rule: pure.
#pragma once

#include <string>
#include <string_view>

namespace testkit::attack {

inline constexpr std::size_t request_bytes_max = 8192;

std::string view_of(const std::string& request);
std::string view_of_failure(std::string_view sentence);

}  // namespace testkit::attack
