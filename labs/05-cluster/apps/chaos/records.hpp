// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Single steps of a transaction over RESP, and how they are written down for the checker.
//
// Interface:
//   read_key(client, key, kind, record)   a list (Kind::read) or a register (Kind::get); returns
//                                         its text; nothing: no answer, or none that helps
//   begin_and(client, body)               true iff all went well up to COMMIT
//   outcome_of(reply)                     of the reply to COMMIT
//   history_of(records)
// Thread rule: plain functions.
#pragma once

#include <server/resp/client.hpp>
#include <testkit/check/isolation_history.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace patina::chaos {

namespace isolation = testkit::isolation;

std::optional<std::string> read_key(resp::Client& client, const std::string& key,
                                    isolation::Operation::Kind kind,
                                    isolation::TransactionRecord& record);
bool begin_and(resp::Client& client, const std::function<bool()>& body);
isolation::Outcome outcome_of(const std::optional<resp::Reply>& reply);
isolation::IsolationHistory history_of(std::vector<isolation::TransactionRecord> records);

}  // namespace patina::chaos
