// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's collect_garbage() (task 4j), so that editing it recompiles only one source
// file, and not the tests (see subject.hpp).
//
// Interface: that of patina::mvcc::collect_garbage. Without `limit`, that function's default
// applies. A failure report shows the collector's requests and its result.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/service.hpp>

#include <chrono>
#include <cstdint>

namespace testkit::subject {

patina::Task<patina::Result<std::uint64_t, patina::mvcc::Unreachable>> collect_garbage(
    patina::mvcc::Service& service, patina::mvcc::Timestamp safepoint);
patina::Task<patina::Result<std::uint64_t, patina::mvcc::Unreachable>> collect_garbage(
    patina::mvcc::Service& service, patina::mvcc::Timestamp safepoint,
    std::chrono::milliseconds limit);

}  // namespace testkit::subject
