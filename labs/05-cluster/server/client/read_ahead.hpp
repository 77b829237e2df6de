// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ReadAhead: prefetches the keys that a transaction is about to read, so that it needs one round
// trip for many keys.
//
// Interface:
//   ReadAhead ahead(entry, keys)            while it lives, the ClusterService answers the Gets of
//                                           the entry's transaction from batches of `keys`. It does
//                                           nothing if `entry` is null or has a ReadAhead already
//   co_await ahead.answer(service, get)     for the ClusterService. Nothing: it must send the Get
//
// The transaction still sends a Get for each key through its own Service. So it sees its own
// writes, resolves locks as always, and a Service that validates reads sees every one of them.
// REQUIRES: `keys` are in the order of the Gets, though the transaction may skip some. The entry
// and the keys' bytes outlive the ReadAhead, and the entry keeps its start timestamp meanwhile.
// Invariant: it holds the values of one batch, which take at most bytes_max.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/requests.hpp>
#include <patina/task.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::cluster {

class ClusterService;
class OpenTransaction;

class ReadAhead {
 public:
  static constexpr std::size_t keys_max = 1024;
  static constexpr std::size_t bytes_max = 1 << 20;

  ReadAhead(OpenTransaction* entry, std::vector<std::string_view> keys);
  ReadAhead(const ReadAhead&) = delete;
  ReadAhead& operator=(const ReadAhead&) = delete;
  ~ReadAhead();

  Task<std::optional<mvcc::Get::Answer>> answer(ClusterService& service, const mvcc::Get& get);

 private:
  Task<void> read_batch(ClusterService& service, mvcc::Timestamp at);

  OpenTransaction* entry_ = nullptr;
  std::vector<std::string_view> keys_;
  std::size_t next_ = 0;  // the index of the first key of the latest batch
  std::size_t batch_keys_ = keys_max;
  std::map<std::string_view, std::optional<std::string>> values_;
};

}  // namespace patina::cluster
