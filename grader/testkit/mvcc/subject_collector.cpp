// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/subject_collector.hpp>

#include <patina/mvcc/collect_garbage.hpp>

namespace testkit::subject {

patina::Task<patina::Result<std::uint64_t, patina::mvcc::Unreachable>> collect_garbage(
    patina::mvcc::Service& service, patina::mvcc::Timestamp safepoint) {
  return patina::mvcc::collect_garbage(service, safepoint);
}

patina::Task<patina::Result<std::uint64_t, patina::mvcc::Unreachable>> collect_garbage(
    patina::mvcc::Service& service, patina::mvcc::Timestamp safepoint,
    std::chrono::milliseconds limit) {
  return patina::mvcc::collect_garbage(service, safepoint, limit);
}

}  // namespace testkit::subject
