// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/explicit_mode.hpp>

#include <patina/mvcc/transaction.hpp>
#include <server/client/cluster_service.hpp>
#include <server/resp/session.hpp>
#include <server/resp/transaction_errors.hpp>

namespace patina::resp {
namespace {

class SnapshotMode final : public TransactionMode {
 public:
  SnapshotMode(const Env& shared, mvcc::Service& service)
      : TransactionMode(shared), service_(service) {}

  Task<Begun> begin() override {
    mvcc::TransactionOptions options;
    options.background = &env().executor;
    auto begun = co_await mvcc::Transaction::begin(service_, options);
    if (!begun.has_value()) co_return unexpected(begun.error());
    transaction_ = std::make_unique<mvcc::Transaction>(std::move(begun.value()));
    co_return {};
  }
  mvcc::Transaction& transaction() override { return *transaction_; }

 private:
  mvcc::Service& service_;
  std::unique_ptr<mvcc::Transaction> transaction_;
};

}  // namespace

std::unique_ptr<TransactionMode> mode_of(std::string_view name, const TransactionMode::Env& env,
                                         Footprint& footprint) {
  if (name.empty()) return std::make_unique<SnapshotMode>(env, env.service);
  if (is_word(name, "PESSIMISTIC")) return pessimistic_mode(env, footprint);
  if (is_word(name, "SERIALIZABLE")) return serializable_mode(env);
  // `patina restore` writes while the cluster refuses all other clients.
  if (cluster::ClusterService* const ungated = env.cluster.cluster_service())
    if (is_word(name, "RESTORE")) return std::make_unique<SnapshotMode>(env, *ungated);
  return nullptr;
}

std::string misplaced_locking_read() {
  return error("ERR FOR UPDATE needs a transaction that has begun with TXN BEGIN PESSIMISTIC");
}

Task<std::optional<std::string>> TransactionMode::prepare(const Words& words) {
  if (!is_locking_read(words)) co_return std::nullopt;
  co_return misplaced_locking_read();
}

Task<mvcc::TransactionOutcome> TransactionMode::commit() { return transaction().commit(); }

Task<void> TransactionMode::rollback() { co_return; }

std::string TransactionMode::failure(const mvcc::TransactionOutcome& outcome,
                                     const cluster::OpenTransaction* entry) const {
  return failure_reply(
      env_.cluster, entry, outcome,
      "CONFLICT " + outcome.key + " was changed by another transaction: begin again");
}

}  // namespace patina::resp
