// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/explicit_mode.hpp>

#include <patina/mvcc/transaction.hpp>
#include <server/resp/transaction_errors.hpp>

namespace patina::resp {
namespace {

class SnapshotMode final : public TransactionMode {
 public:
  using TransactionMode::TransactionMode;

  Task<Begun> begin() override {
    mvcc::TransactionOptions options;
    options.background = &env().executor;
    auto begun = co_await mvcc::Transaction::begin(env().service, options);
    if (!begun.has_value()) co_return unexpected(begun.error());
    transaction_ = std::make_unique<mvcc::Transaction>(std::move(begun.value()));
    co_return {};
  }
  mvcc::Transaction& transaction() override { return *transaction_; }

 private:
  std::unique_ptr<mvcc::Transaction> transaction_;
};

}  // namespace

std::unique_ptr<TransactionMode> mode_of(const Words& words, const TransactionMode::Env& env) {
  if (words.size() == 1) return std::make_unique<SnapshotMode>(env);
  const std::string name = words.size() == 2 ? upper(words[1]) : "";
  if (name == "PESSIMISTIC") return pessimistic_mode(env);
  if (name == "SERIALIZABLE") return serializable_mode(env);
  return nullptr;
}

std::string misplaced_locking_read() {
  return error("ERR FOR UPDATE needs a transaction that has begun with BEGIN PESSIMISTIC");
}

Task<std::optional<TransactionMode::Refusal>> TransactionMode::prepare(const Words& words) {
  if (!is_locking_read(words)) co_return std::nullopt;
  co_return Refusal{misplaced_locking_read()};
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
