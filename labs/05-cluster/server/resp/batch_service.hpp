// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// BatchService: the Service through which the Transaction of one batch reaches the cluster. It
// prefetches values, and it does not let the batch wait for another transaction's lock.
//
// Interface:
//   BatchService service(cluster, executor, options)
//   co_await service.read_ahead(keys, at)   reads them in parallel
//   service.keep(key, value)                stores a value that the caller has read in another way
//   service.find(key)                       what was read; null: nothing yet
//   service.call(request)                   answers a Get from the stored reads. A Prewrite that
//                                           meets a live lock gets a final error. That makes the
//                                           Transaction roll back, which is needed because a
//                                           duplicate of the request may still be in flight
//   service.locked_keys()                   after that error: the Prewrite's keys that the blocking
//                                           transaction has locked
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/client.hpp>
#include <patina/mvcc/service.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::resp {

class BatchService final : public mvcc::Service {
 public:
  static constexpr std::size_t value_bytes_max = 64 << 10;  // a larger value is not kept

  struct Read {
    enum class State : std::uint8_t { found, locked, too_large, unreachable };
    State state = State::found;
    std::optional<std::string> value;
    mvcc::Unreachable error;
  };

  BatchService(mvcc::Service& cluster, Executor& executor, const mvcc::TransactionOptions& options)
      : cluster_(cluster), executor_(executor), options_(options) {}

  Task<void> read_ahead(std::vector<std::string_view> keys, mvcc::Timestamp at);
  void keep(std::string_view key, std::optional<std::string> value);
  [[nodiscard]] const Read* find(std::string_view key) const;
  [[nodiscard]] std::size_t bytes_read() const { return bytes_read_; }
  [[nodiscard]] bool has_met_large_value() const { return has_met_large_value_; }
  [[nodiscard]] const std::vector<std::string>& locked_keys() const { return locked_keys_; }

  Task<Result<mvcc::Timestamp, mvcc::Unreachable>> timestamp() override;
  Task<Result<mvcc::Answer, mvcc::Unreachable>> call(mvcc::Request request) override;

 private:
  // How often a batch waits for a younger transaction; 7 ms in all.
  static constexpr int waits_max = 3;

  Task<void> read(std::string_view key, mvcc::Timestamp at);
  void keep_read(std::string_view key, Read result);
  Task<Read> read_past_locks(mvcc::Get get);
  Task<Result<mvcc::Answer, mvcc::Unreachable>> prewrite(mvcc::Request request);
  static Task<Result<mvcc::Answer, mvcc::Unreachable>> answer_from(const Read& read);

  mvcc::Service& cluster_;
  Executor& executor_;
  mvcc::TransactionOptions options_;
  std::map<std::string, Read, std::less<>> reads_;
  std::vector<std::string> locked_keys_;
  std::size_t bytes_read_ = 0;
  int waits_ = 0;
  bool has_met_large_value_ = false;
};

}  // namespace patina::resp
