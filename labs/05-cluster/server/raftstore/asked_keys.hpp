// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// AskedKeys: how much a region is asked, and for which keys, so that 5h can cut a hot one.
//
// Interface:
//   asked.note(key)          a request
//   asked.tell(seen, now)    describes how many there were in a second, and the keys of the latest
//                            ones; then it counts anew
// Thread rule: one thread.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/cluster/picture.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

class AskedKeys {
 public:
  void note(std::string key);
  void tell(RegionSeen& seen, Time now);

 private:
  static constexpr std::size_t kept = 100;

  std::uint64_t count_ = 0;  // since `since_`
  Time since_{};
  std::vector<std::string> keys_;
};

}  // namespace patina::cluster
