// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The error replies of a transaction that has failed, however it was begun.
//
// Interface:
//   unreachable_reply(cluster, why)                    a request got no answer, or a final error
//   failure_reply(cluster, entry, outcome, conflict)   for a failed commit. `conflict` is the error
//                                                      text for a real conflict; `entry` may be
//                                                      null
//   expired_reply()                                    the transaction was open for too long
//   aborted_reply(cause)                               for commands after the error `cause`
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/client.hpp>
#include <patina/mvcc/service.hpp>
#include <server/client/open_transactions.hpp>

#include <string>
#include <string_view>

namespace patina::resp {

class ClusterCommands;

inline constexpr std::string_view transaction_syntax_error =
    "ERR syntax error: TXN BEGIN [PESSIMISTIC|SERIALIZABLE] replies with an id. Then send TXN id "
    "COMMAND for each command, and TXN id COMMIT or TXN id ROLLBACK";

std::string unreachable_reply(const ClusterCommands& cluster, const mvcc::Unreachable& why);
std::string failure_reply(const ClusterCommands& cluster, const cluster::OpenTransaction* entry,
                          const mvcc::TransactionOutcome& outcome, const std::string& conflict);
std::string expired_reply();
std::string aborted_reply(const std::string& cause);

}  // namespace patina::resp
