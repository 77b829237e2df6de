// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// execute() dispatches each Request that a node receives to its rule, the function that handles it.
//
// Interface:
//   execute(view, request, newest_read)   the batch to write, and the answer to send once the batch
//                                         is durable
//   keys_of(request)                      the keys to latch before taking the view, and to release
//                                         after the write; none for a read or a Collect
//   timestamp_of(request)                 the timestamp at which the request reads, or 0
//   safepoint_of(request)                 a Collect's safepoint, before which no later request may
//                                         read; 0 for other requests
//   refusal(request, safepoint)           why a node with this safepoint refuses the request
//   computed_by(answer)                   the commit timestamp that a Prewrite has computed, if any
//
// A node takes these steps, in this order:
//   0. It sets safepoint = max(safepoint, safepoint_of(request)). If refusal(request, safepoint)
//      gives a reason, the node refuses the request.
//   1. It sets newest_read = max(newest_read, timestamp_of(request)), before it takes the view.
//   2. It latches keys_of(request), so that no other request changes them, and takes a view.
//   3. It calls execute(), checks the view's failure(), writes the batch, and answers.
// A Prewrite may commit in one phase, at a timestamp after newest_read, or may promise to commit at
// such a timestamp or later (async commit, 4h). computed_by(answer) returns that timestamp. A read
// at or after that timestamp must not take its view until the batch is visible. Otherwise the read
// would miss the commit, while a repeated read at the same timestamp would see it.
//
// A failed read aborts the rule at once (strict_view.hpp), so a rule never works on incomplete
// data. execute() then returns an empty batch and a blank answer, and view.failure() says why.
//
// This header does not include the headers that define the rules. To get those, include
// commands.hpp.
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/requests.hpp>
#include <patina/mvcc/step.hpp>
#include <patina/storage/engine.hpp>

#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace patina::mvcc {

using Done = Step<Answer>;

template <class A>
Done done(Step<A> step) {
  return {std::move(step.batch), std::move(step.answer)};
}

// A pessimistic lock (4g) names its own key as the primary, so a client that runs into one sends
// its CheckStatus to that key. Meanwhile the key may have been prewritten with a different primary,
// and then the key no longer decides the transaction's outcome. In that case this function answers
// `live`, so that the client retries and finds the new lock. Otherwise it returns std::nullopt.
std::optional<CheckStatus::Answer> is_no_primary(const storage::View& view,
                                                 const CheckStatus& asked);

Done execute(const storage::View& view, const Request& request, Timestamp newest_read);

std::vector<std::string> keys_of(const Request& request);

Timestamp timestamp_of(const Request& request);

Timestamp safepoint_of(const Request& request);

std::optional<std::string> refusal(const Request& request, Timestamp safepoint);

// Returns the timestamp at which a Prewrite has committed in one phase, or the earliest at which it
// may commit asynchronously. Either is later than all reads so far.
std::optional<Timestamp> computed_by(const Answer& answer);

}  // namespace patina::mvcc
