// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/restore_commands.hpp>

#include <server/client/cluster_service.hpp>
#include <server/resp/keyspace_commands.hpp>
#include <server/resp/retry_loop.hpp>
#include <server/resp/transaction_errors.hpp>

#include <functional>

namespace patina::resp {
namespace {

// Runs transactions that begin by reading the marker.
class MarkerTransactions {
 public:
  using Marker = std::optional<std::string>;
  using Outcome = Result<void, mvcc::Unreachable>;
  using Body = std::function<Task<Outcome>(mvcc::Transaction&, const Marker&)>;

  explicit MarkerTransactions(ClusterCommands& commands)
      : commands_(commands), cluster_(*commands.cluster_service()) {}

  Task<ErrorReply> commit(const Body& body) {
    cluster::OpenTransaction& open = entry.emplace(cluster_.open_transactions());
    const Retries retries{cluster_, {}, cluster_.executor(), commands_, &cluster_, &open};
    const RunAttempt run = [&](mvcc::Transaction& each) { return attempt(each, body); };
    co_return co_await commit_with_retries(retries, run);
  }

  std::optional<cluster::OpenTransaction> entry;

 private:
  Task<ErrorReply> attempt(mvcc::Transaction& transaction, const Body& body) {
    entry->begun(transaction.start());
    const auto marker = co_await transaction.get(cluster::restore_marker);
    if (!marker.has_value()) co_return unreachable_reply(commands_, marker.error());
    const Outcome outcome = co_await body(transaction, marker.value());
    if (!outcome.has_value()) co_return unreachable_reply(commands_, outcome.error());
    co_return std::nullopt;
  }

  ClusterCommands& commands_;
  cluster::ClusterService& cluster_;
};

// The two transactions that begin a restore, one before its announcement and one after it. Clients
// can write until the announcement, so both check that the cluster is empty. In between, the marker
// has a value under which no block is written, and so the second transaction may still remove it.
struct RestoreStart {
  using Outcome = MarkerTransactions::Outcome;

  Task<Outcome> propose(mvcc::Transaction& transaction, const MarkerTransactions::Marker& marker) {
    found.reset();
    if (marker == name || marker == starting) co_return {};
    if (marker) co_return unexpected(cluster::unfinished_restore(*marker));
    Outcome outcome = co_await find_key(transaction);
    if (!found) transaction.put(cluster::restore_marker, starting);
    co_return outcome;
  }

  Task<Outcome> confirm(mvcc::Transaction& transaction, const MarkerTransactions::Marker& marker) {
    found.reset();
    if (!marker) co_return co_await find_key(transaction);  // a gate may have removed it
    if (marker != starting) co_return {};
    transaction.erase(cluster::restore_marker);
    Outcome outcome = co_await find_key(transaction);
    if (!found) transaction.put(cluster::restore_marker, name);
    co_return outcome;
  }

  Task<Outcome> find_key(mvcc::Transaction& transaction) {
    const mvcc::Range range("", std::nullopt, 1);
    const auto first = co_await transaction.scan(range);
    if (!first.has_value()) co_return unexpected(first.error());
    if (!first.value().empty()) found = first.value().front().key;
    co_return {};
  }

  [[nodiscard]] std::string refusal() const {
    return error("ERR this cluster is not empty: it has the key " + found->substr(0, 100) +
                 ". Check --server, or start nodes on new folders");
  }

  std::string name;
  std::string starting = name + cluster::starting_restore;
  std::optional<std::string> found{};  // a key of the cluster
};

// The state of an abandonment. Its first step only changes the marker, which stops the restore.
struct RestoreErasure {
  Task<MarkerTransactions::Outcome> step(mvcc::Transaction& transaction,
                                         const MarkerTransactions::Marker& marker) {
    constexpr std::size_t step_bytes = 1 << 20;
    footprint.clear_writes();
    is_done = !marker;
    if (is_done) co_return {};
    after = marker == cluster::abandoned_restore ? before : mvcc::Range("");
    if (marker == cluster::abandoned_restore) {
      DataScope scope{transaction, cursors, footprint, &*transactions.entry};
      const auto is_last = co_await erase_some(scope, after, step_bytes);
      if (!is_last.has_value()) co_return unexpected(is_last.error());
      if (scope.refusal) co_return unexpected(mvcc::Unreachable{*scope.refusal, true});
      is_done = is_last.value();
    }
    if (is_done)
      transaction.erase(cluster::restore_marker);
    else
      transaction.put(cluster::restore_marker, cluster::abandoned_restore);
    co_return {};
  }

  MarkerTransactions& transactions;
  ScanCursors& cursors;
  Footprint& footprint;
  mvcc::Range before{""}, after{""};  // the keys that are left before and after the current step
  bool is_done = false;
};

}  // namespace

Task<std::string> begin_restore(const std::string& name, ClusterCommands& commands) {
  if (name.size() > key_bytes_max) co_return error(detail::too_long("name", key_bytes_max));
  cluster::RestoreGate& gate = commands.cluster_service()->restore_gate();
  const auto checked = co_await gate.check_versions();
  if (!checked.has_value()) co_return unreachable_reply(commands, checked.error());
  MarkerTransactions transactions(commands);
  RestoreStart start{name};
  const MarkerTransactions::Body propose = std::bind_front(&RestoreStart::propose, &start);
  const MarkerTransactions::Body confirm = std::bind_front(&RestoreStart::confirm, &start);
  ErrorReply failure = co_await transactions.commit(propose);
  if (failure || start.found) co_return failure ? *failure : start.refusal();
  const auto announced = co_await gate.announce();
  if (!announced.has_value()) co_return unreachable_reply(commands, announced.error());
  failure = co_await transactions.commit(confirm);
  if (failure || start.found) co_return failure ? *failure : start.refusal();
  co_return simple("OK");
}

Task<std::string> abandon_restore(ClusterCommands& commands, ScanCursors& cursors,
                                  Footprint& footprint) {
  MarkerTransactions transactions(commands);
  RestoreErasure erasure{transactions, cursors, footprint};
  const MarkerTransactions::Body body = std::bind_front(&RestoreErasure::step, &erasure);
  while (!erasure.is_done) {
    const ErrorReply failure = co_await transactions.commit(body);
    footprint.clear_writes();
    if (failure)
      co_return error("ERR the restore is not abandoned yet, so send the command again: " +
                      failure->substr(1, failure->size() - 3));
    erasure.before = erasure.after;
  }
  co_return simple("OK");
}

}  // namespace patina::resp
