// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Records what the clients of task 3k see, and checks it for linearizability. Both the timed
// simulation and the walks (walk.hpp) use these functions.
// Thread rule: one thread.
#pragma once

#include <testkit/check/kv_history.hpp>
#include <testkit/sim/run.hpp>

#include "payloads.hpp"

namespace testkit::store {

std::string unique_value(const Request& request);  // "c2.7" for request 7 of client 2

// Adds the request to the history, and returns its number there.
std::uint32_t record_request(linearizable::KvHistory& history, const Request& request,
                             std::uint64_t event);
linearizable::Answer answer_for_checker(const Request& request, const Reply& reply);

// Sets `seen` to the key's value, if the reply reveals it.
void note_seen_value(std::string& seen, const Request& request, const Reply& reply);

// Ends the run if the history is not linearizable.
void judge_history(sim::Run& run, const linearizable::KvHistory& history,
                   const linearizable::Budget& budget = {});

}  // namespace testkit::store
