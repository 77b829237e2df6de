// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The safepoint of a store: the oldest timestamp at which it can still be read. Collect (task 4j)
// moves it forward, and it has a row of its own, so that a restart does not forget it.
//
// Interface:
//   safepoint_in(view)             0: nothing was ever collected
//   safepoint_in(batch)            the one that the batch writes, if it writes one
//   keep_safepoint(batch, at)      writes it
//
// The row stands in the family `data`, before the rows of all keys.
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/timestamp.hpp>
#include <patina/storage/batch.hpp>
#include <patina/storage/bytes_io.hpp>
#include <patina/storage/engine.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace patina::mvcc {

inline constexpr std::string_view safepoint_row{"\0", 1};

Timestamp decode_safepoint(std::string_view bytes);

Timestamp safepoint_in(const storage::View& view);

std::optional<Timestamp> safepoint_in(const storage::Batch& batch);

void keep_safepoint(storage::Batch& batch, Timestamp at);

}  // namespace patina::mvcc
