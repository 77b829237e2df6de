// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// RecentWrites: lets most prewrites skip the search for write conflicts in the storage engine.
//
// A prewrite needs only the commit and rollback records at or after its start timestamp, and nearly
// all keys have none. A leader knows which keys may have one. Earlier leaders' records are older
// than the timestamp that it fetched on becoming leader (the "floor"), and it has produced all
// later records itself.
//
// Interface:
//   recent.raise_floor(fresh)          call it when a region begins to serve here; `fresh` is a
//                                      timestamp after all of that region's records
//   recent.note(batch)                 call it when a region proposes these rows
//   recent.may_have(key, since)        false: the key has no record at or after `since`
//   PrewriteView(view, prewrite, recent)   `view` without the records that the prewrite ignores
//
// Invariant: for each key of a region that serves here, the floor or the timestamp in the key's
// hash slot is at least as late as the key's newest record. Keys share slots, so may_have() can
// give false positives, but no false negatives.
// Thread rule: the executor's thread.
// See also: CockroachDB's timestamp cache, which does the same for reads.
#pragma once

#include <patina/mvcc/requests.hpp>
#include <patina/storage/memory_engine.hpp>

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::cluster {

class RecentWrites {
 public:
  void raise_floor(mvcc::Timestamp fresh);
  void note(const storage::Batch& batch);
  [[nodiscard]] bool may_have(std::string_view key, mvcc::Timestamp since) const;

 private:
  static constexpr std::size_t slot_count = 16'384;

  static std::size_t slot_of(std::string_view key);

  std::optional<mvcc::Timestamp> floor_;  // empty until raise_floor() is first called
  std::vector<mvcc::Timestamp> slots_ = std::vector<mvcc::Timestamp>(slot_count);
};

// A view for one prewrite. Its column family `write` is an in-memory copy that holds only the
// records of the prewrite's keys at or after the start timestamp.
class PrewriteView final : public storage::View {
 public:
  PrewriteView(const storage::View& below, const mvcc::Prewrite& prewrite,
               const RecentWrites& recent);

  [[nodiscard]] std::optional<std::string> get(storage::Family family,
                                               std::string_view key) const override;
  [[nodiscard]] std::unique_ptr<storage::Cursor> cursor(storage::Family family) const override;
  [[nodiscard]] std::optional<storage::EngineError> failure() const override;

 private:
  const storage::View& below_;
  storage::MemoryEngine records_;
  std::unique_ptr<storage::View> records_view_;
};

}  // namespace patina::cluster
