// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The limits in bytes on a transaction, and on the RPCs that it is cut into.
//
// Interface:
//   write_cost(key, value, primary)   the bytes that one write counts toward these limits
//   transaction_bytes_max             the limit for all writes of one transaction; a session
//                                     refuses writes beyond it
//   RpcLimits                         the limits for one RPC, Raft entry or page. Tests make them
//                                     small
// Thread rule: value types.
#pragma once

#include <cstddef>

namespace patina::cluster {

inline constexpr std::size_t transaction_bytes_max = std::size_t{24} << 20;

// A write also counts the primary key, because its lock stores a copy of that key, and a fixed
// overhead for its row.
constexpr std::size_t write_cost(std::size_t key_bytes, std::size_t value_bytes,
                                 std::size_t primary_bytes) {
  return key_bytes + value_bytes + primary_bytes + 48;
}

struct RpcLimits {
  // A batch of writes, or a page of a scan or a snapshot, ends with the row that reaches either of
  // these two limits.
  std::size_t batch_bytes = std::size_t{1} << 20;
  std::size_t batch_rows = 2048;
  // No Raft entry and no RPC is larger. A batch with one value of 4 MiB fits.
  std::size_t message_bytes = std::size_t{8} << 20;
  // The most bytes that all scans of one command may return together.
  std::size_t scan_bytes = std::size_t{24} << 20;
};

}  // namespace patina::cluster
