// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/subject_collector.hpp>

#include <patina/mvcc/collect_garbage.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/notes.hpp>

#include <optional>
#include <string>
#include <utility>

namespace testkit::subject {
namespace {

patina::Task<patina::Result<std::uint64_t, patina::mvcc::Unreachable>> noted_collection(
    patina::mvcc::Service& service, patina::mvcc::Timestamp safepoint,
    std::optional<std::chrono::milliseconds> limit) {
  std::optional<Wire> wire;  // records the requests for the report; a DirectStore does not
  if (auto* const store = dynamic_cast<patina::mvcc::DirectStore*>(&service)) wire.emplace(*store);
  patina::mvcc::Service& target = wire ? *wire : service;
  auto collecting = limit ? patina::mvcc::collect_garbage(target, safepoint, *limit)
                          : patina::mvcc::collect_garbage(target, safepoint);
  auto removed = co_await std::move(collecting);
  note_event("collect_garbage returns " + (removed.has_value()
                                               ? std::to_string(*removed)
                                               : "Unreachable: " + removed.error().why));
  co_return removed;
}

}  // namespace

patina::Task<patina::Result<std::uint64_t, patina::mvcc::Unreachable>> collect_garbage(
    patina::mvcc::Service& service, patina::mvcc::Timestamp safepoint) {
  return noted_collection(service, safepoint, std::nullopt);
}

patina::Task<patina::Result<std::uint64_t, patina::mvcc::Unreachable>> collect_garbage(
    patina::mvcc::Service& service, patina::mvcc::Timestamp safepoint,
    std::chrono::milliseconds limit) {
  return noted_collection(service, safepoint, limit);
}

}  // namespace testkit::subject
