// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs single steps of a transaction over RESP, and records them for the isolation checker.
//
// Interface:
//   read_key(transaction, key, ...)       reads a list (Kind::read) or a register (Kind::get).
//                                         Returns its text; std::nullopt after an error or no reply
//   begin_and(transaction, body)          sends BEGIN and runs `body`. Returns true if both work,
//                                         and the caller can commit. Otherwise it rolls back
//   outcome_of(reply)                     the transaction's outcome, given the reply to COMMIT
//   history_of(records)                   turns the records into a history for the checker
// Thread rule: plain functions.
#pragma once

#include <server/resp/client_transaction.hpp>
#include <testkit/check/isolation_history.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace patina::chaos {

namespace isolation = testkit::isolation;

std::optional<std::string> read_key(resp::ClientTransaction& transaction, const std::string& key,
                                    isolation::Operation::Kind kind,
                                    isolation::TransactionRecord& record);
bool begin_and(resp::ClientTransaction& transaction, const std::function<bool()>& body);
isolation::Outcome outcome_of(const std::optional<resp::Reply>& reply);
isolation::IsolationHistory history_of(std::vector<isolation::TransactionRecord> records);

}  // namespace patina::chaos
