// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// TXN BEGIN SERIALIZABLE: a Transaction on top of Serializable (4i), which validates its reads.
#include <server/resp/explicit_mode.hpp>

#include <patina/mvcc/serializable.hpp>
#include <patina/mvcc/transaction.hpp>
#include <server/resp/validating_service.hpp>

namespace patina::resp {
namespace {

// Sits between Serializable and the cluster. It limits the size of the read set, and records which
// key has failed the validation.
class ReadSetWatch final : public mvcc::Service {
 public:
  using Served = Result<mvcc::Answer, mvcc::Unreachable>;

  explicit ReadSetWatch(const TransactionMode::Env& env)
      : service_(env.service), share_(env.budget) {}

  Task<Result<mvcc::Timestamp, mvcc::Unreachable>> timestamp() override {
    return service_.timestamp();
  }

  Task<Served> call(mvcc::Request request) override {
    const auto* const get = std::get_if<mvcc::Get>(&request);
    const auto* const scan = std::get_if<mvcc::Scan>(&request);
    if (scan != nullptr && scan->since) return validate(std::move(request));
    if (get == nullptr && scan == nullptr) return service_.call(std::move(request));
    // Reserve memory for the two bounds of the range that is read. A scan's page may end at any
    // key, so assume the largest key size for a scan.
    const std::size_t bytes = get != nullptr ? 2 * get->key.size() : 2 * key_bytes_max;
    if (reads_ == validated_reads_max)
      return refuse("a serializable transaction makes at most " +
                    std::to_string(validated_reads_max) + " reads: RANGE reads many keys at once");
    if (!share_.try_resize(share_.bytes() + sizeof(mvcc::Scan) + bytes))
      return refuse("this node has no memory left to remember the read: try again later");
    ++reads_;
    return service_.call(std::move(request));
  }

  // The row of a key that failed the validation at COMMIT. Either the key has changed since it was
  // read, or another transaction holds a lock on it (`blocker`) and may be about to change it.
  [[nodiscard]] const std::optional<mvcc::Scan::Row>& stale() const { return stale_; }

 private:
  static Task<Served> refuse(std::string why) {
    co_return unexpected(mvcc::Unreachable{std::move(why), true});
  }

  Task<Served> validate(mvcc::Request request) {
    Served served = co_await service_.call(std::move(request));
    if (!served.has_value()) co_return served;
    for (const mvcc::Scan::Row& row : std::get<mvcc::Scan::Answer>(served.value()).rows)
      if (!stale_ || stale_->blocker) stale_ = row;
    co_return served;
  }

  mvcc::Service& service_;
  Reservation share_;
  std::size_t reads_ = 0;
  std::optional<mvcc::Scan::Row> stale_;
};

class SerializableMode final : public TransactionMode {
 public:
  explicit SerializableMode(const Env& env) : TransactionMode(env), watch_(env), service_(watch_) {}

  // Uses no background executor: tasks there could outlive service_.
  Task<Begun> begin() override {
    auto begun = co_await mvcc::Transaction::begin(service_);
    if (!begun.has_value()) co_return unexpected(begun.error());
    transaction_ = std::make_unique<mvcc::Transaction>(std::move(begun.value()));
    co_return {};
  }
  mvcc::Transaction& transaction() override { return *transaction_; }

  [[nodiscard]] std::string failure(const mvcc::TransactionOutcome& outcome,
                                    const cluster::OpenTransaction* entry) const override {
    const std::optional<mvcc::Scan::Row>& stale = watch_.stale();
    if (!stale || outcome.kind != mvcc::TransactionOutcome::conflict)
      return TransactionMode::failure(outcome, entry);
    return error("CONFLICT " + stale->key + (stale->blocker ? " is being" : " was") +
                 " changed after this transaction read it: begin again");
  }

 private:
  ReadSetWatch watch_;
  mvcc::Serializable service_;
  std::unique_ptr<mvcc::Transaction> transaction_;
};

}  // namespace

std::unique_ptr<TransactionMode> serializable_mode(const TransactionMode::Env& env) {
  return std::make_unique<SerializableMode>(env);
}

}  // namespace patina::resp
