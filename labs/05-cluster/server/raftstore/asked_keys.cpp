// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/asked_keys.hpp>

namespace patina::cluster {

void AskedKeys::note(std::string key) {
  if (keys_.size() < kept)
    keys_.push_back(std::move(key));
  else
    keys_[count_ % kept] = std::move(key);
  ++count_;
}

void AskedKeys::tell(RegionSeen& seen, Time now) {
  const std::chrono::duration<double> passed = now - since_;
  seen.requests = static_cast<std::uint64_t>(static_cast<double>(count_) / passed.count());
  seen.asked = std::exchange(keys_, {});
  count_ = 0;
  since_ = now;
}

}  // namespace patina::cluster
