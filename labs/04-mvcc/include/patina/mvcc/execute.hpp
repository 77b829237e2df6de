// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// All requests through one function: what a node does with a Request that it has received.
//
// Interface:
//   execute(view, request, newest_read)   what to write, and what to answer once that is durable
//   keys_of(request)                      the keys that nobody else may change between the view
//                                         and the write; none for a read, and for a Collect
//   timestamp_of(request)                 the timestamp at which it reads; 0: it doesn't
//   safepoint_of(request)                 of a Collect: nobody reads before it afterwards; 0
//   refusal(request, safepoint)           why a node with this safepoint does not serve it
//   computed_by(answer)                   the timestamp that a Prewrite has computed, if it has
//
// A node does this, in this order:
//   0. safepoint = max(safepoint, safepoint_of(request)), and it says refusal(request, safepoint);
//   1. newest_read = max(newest_read, timestamp_of(request)), before it takes the view;
//   2. it keeps others off keys_of(request), and takes a view;
//   3. it executes, asks the view for its failure(), writes the batch, and answers.
// A Prewrite may be committed in one phase, at a timestamp after newest_read, or promise to commit
// at such a timestamp or later (4h). computed_by(answer) returns it. No read at or after it may
// take its view before the batch can be seen in views: it would read the past without this commit,
// and then with it.
//
// A read that fails ends the rule at once (strict_view.hpp), so no rule meets half of its rows.
// execute() then returns an empty batch and a blank answer, and the view's failure() says why.
//
// It includes no header of a task of this lab; commands.hpp includes those of all rules.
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

// A held lock (4g) is its own primary. Whoever has met one asks its key what became of the
// transaction. By now the key may have been prewritten, and another one is the primary: so this key
// says nothing, and the caller looks again at what is in its way.
std::optional<CheckStatus::Answer> is_no_primary(const storage::View& view,
                                                 const CheckStatus& asked);

Done execute(const storage::View& view, const Request& request, Timestamp newest_read);

std::vector<std::string> keys_of(const Request& request);

Timestamp timestamp_of(const Request& request);

Timestamp safepoint_of(const Request& request);

std::optional<std::string> refusal(const Request& request, Timestamp safepoint);

// The timestamp, after all reads, at which a Prewrite has committed its keys, or from which it may.
std::optional<Timestamp> computed_by(const Answer& answer);

}  // namespace patina::mvcc
