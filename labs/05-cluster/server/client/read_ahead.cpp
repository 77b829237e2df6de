// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/read_ahead.hpp>

#include <server/client/cluster_service.hpp>

#include <algorithm>
#include <span>
#include <utility>

namespace patina::cluster {

ReadAhead::ReadAhead(OpenTransaction* entry, std::vector<std::string_view> keys)
    : keys_(std::move(keys)) {
  if (entry == nullptr || entry->read_ahead != nullptr || keys_.size() < 2) return;
  entry_ = entry;
  entry_->read_ahead = this;
}

ReadAhead::~ReadAhead() {
  if (entry_ != nullptr) entry_->read_ahead = nullptr;
}

// A batch leaves out a key that is locked, is too large, or has no known route. The Get of that key
// then resolves the lock or learns the route, and the next batch gains from that.
Task<std::optional<mvcc::Get::Answer>> ReadAhead::answer(ClusterService& service,
                                                         const mvcc::Get& get) {
  const std::string_view key = get.key;
  if (!values_.contains(key)) {
    std::size_t place = next_;
    while (place < keys_.size() && keys_[place] != key) ++place;
    if (place == keys_.size()) co_return std::nullopt;
    next_ = place;
    co_await read_batch(service, get.at);
  }
  const auto found = values_.find(key);
  if (found == values_.end()) co_return std::nullopt;
  co_return mvcc::Get::Answer{found->second, std::nullopt};
}

// Each region gets a share of the bytes in proportion to its keys. So the next batch has only as
// many keys as would fill half of bytes_max, and each region has room for its values.
Task<void> ReadAhead::read_batch(ClusterService& service, mvcc::Timestamp at) {
  const auto batch = std::span(keys_).subspan(next_, std::min(batch_keys_, keys_.size() - next_));
  std::vector<std::string_view> keys(batch.begin(), batch.end());
  values_.clear();
  ClusterService::Values values = co_await service.batch_get(std::move(keys), at, bytes_max);
  std::size_t bytes = 1;
  for (auto& [key, value] : values) {
    bytes += key.size() + (value ? value->size() : 0);
    values_.emplace(key, std::move(value));
  }
  const std::size_t fitting =
      values.empty() ? batch_keys_ / 4 : values.size() * (bytes_max / 2) / bytes;
  batch_keys_ = std::clamp<std::size_t>(fitting, 1, keys_max);
}

}  // namespace patina::cluster
