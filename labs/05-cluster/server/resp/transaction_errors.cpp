// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/transaction_errors.hpp>

#include <server/resp/session.hpp>

namespace patina::resp {

std::string unreachable_reply(const ClusterCommands& cluster, const mvcc::Unreachable& why) {
  if (why.why.starts_with("RESTORING ")) return error(why.why);
  if (why.is_final) return error("ERR " + why.why);
  const std::string missing = cluster.missing();
  return error("UNREACHABLE " + (missing.empty() ? why.why : missing));
}

// A Transaction reports every definite failure as a conflict. `entry` records the real cause.
std::string failure_reply(const ClusterCommands& cluster, const cluster::OpenTransaction* entry,
                          const mvcc::TransactionOutcome& outcome, const std::string& conflict) {
  if (outcome.kind == mvcc::TransactionOutcome::undetermined)
    return error("UNDETERMINED " + outcome.why);
  if (entry == nullptr) return error(conflict);
  if (entry->has_met_other && !entry->is_error_final)
    return error(conflict + entry->blocker_text());
  if (entry->error.empty())
    return unreachable_reply(cluster, {"the transaction's locks expired: begin again"});
  return unreachable_reply(cluster, {entry->error, entry->is_error_final});
}

std::string aborted_reply(const std::string& cause) {
  return error(cause.substr(1, cause.find(' ')) +
               "the transaction has failed, and nothing of it is committed: begin again");
}

std::string expired_reply() {
  return error("ERR the transaction was open for " +
               std::to_string(cluster::transaction_age_max.count()) +
               " minutes and has expired, and nothing of it is committed: end it, and begin again");
}

}  // namespace patina::resp
