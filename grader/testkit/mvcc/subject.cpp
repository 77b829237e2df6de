// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/subject.hpp>

#include <testkit/mvcc/subject_impl.hpp>

#include <utility>

namespace testkit::subject {

Transaction::Served<Transaction> Transaction::begin(patina::mvcc::Service& service,
                                                    patina::mvcc::TransactionOptions options) {
  auto begun = co_await patina::mvcc::Transaction::begin(service, options);
  if (!begun.has_value()) co_return patina::unexpected(std::move(begun).error());
  co_return Transaction(std::make_unique<Impl>(std::move(*begun)));
}

Transaction::Transaction(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Transaction::Transaction(Transaction&& other) noexcept = default;
Transaction& Transaction::operator=(Transaction&& other) noexcept = default;
Transaction::~Transaction() = default;

patina::mvcc::Timestamp Transaction::start() const { return impl_->target.start(); }

Transaction::Served<std::optional<std::string>> Transaction::get(std::string key) {
  return impl_->target.get(std::move(key));
}

Transaction::Served<std::vector<patina::mvcc::Pair>> Transaction::scan(patina::mvcc::Range range) {
  return impl_->target.scan(std::move(range));
}

void Transaction::put(std::string key, std::string value) {
  impl_->target.put(std::move(key), std::move(value));
}

void Transaction::erase(std::string key) { impl_->target.erase(std::move(key)); }

void Transaction::rollback() { impl_->target.rollback(); }

patina::Task<patina::mvcc::TransactionOutcome> Transaction::commit() {
  return impl_->target.commit();
}

}  // namespace testkit::subject
