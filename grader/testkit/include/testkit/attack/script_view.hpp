// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// view_of() computes all that the Break Raft page shows. It runs natively and in WebAssembly
// (decision 0078).
//
// A request is "RAFT SCRIPT". RAFT is 1 to 8 for a Raft of task 3j and 0 for the right one, or a
// task from 3a to 3i. The view is one line of JSON, {"records": [...]}, and each record has a type:
//   error, failure   the script is refused, or the nodes have failed; no other record follows
//   command          one for each command
//   frame            begins a picture: before the last command, between its waves, and at the end
//   node, message    the picture's nodes, and its messages in flight
//   arrival, loss, read    what happened after that picture
//   after, sent      a node that has taken an input, such as an arrival, and what it has sent
//   right            a node of the right Raft, if the two runs have differed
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
