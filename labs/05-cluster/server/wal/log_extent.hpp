// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// LogExtent: which segments the node's log has (node_log.hpp), and where it was last written.
// Thread rule: a value type.
#pragma once

#include <cstdint>
#include <string>

namespace patina::cluster {

// The start of one write: a frame's checksum and size. These bytes never change again.
struct LogLandmark {
  std::uint64_t segment = 0;  // 0: nothing was written
  std::uint64_t offset = 0;
  std::string bytes;
};

struct LogExtent {
  std::uint64_t first_segment = 0;
  std::uint64_t last_segment = 0;
  LogLandmark last_write;
};

}  // namespace patina::cluster
