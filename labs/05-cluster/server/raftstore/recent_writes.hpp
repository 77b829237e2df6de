// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// RecentWrites: spares a prewrite the search for conflicts in the engine.
//
// A prewrite reads only the records at or after its start timestamp, and nearly all keys have none.
// A leader knows which keys may have one: earlier leaders wrote before the timestamp that it
// fetched when it began to lead, and it has computed all later records itself.
//
// Interface:
//   recent.raise_floor(fresh)          a region begins to serve here; `fresh` is after its records
//   recent.note(batch)                 a region proposes these rows
//   recent.may_have(key, since)        false: the key has no record at or after `since`
//   PrewriteView(view, prewrite, recent)   `view` without the records that the prewrite ignores
//
// Invariant: for each key of a region that serves here, the floor or the key's slot is at or after
// its newest record. Keys share slots, so may_have() can err, but only towards true.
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

  std::optional<mvcc::Timestamp> floor_;  // none: nothing is known
  std::vector<mvcc::Timestamp> slots_ = std::vector<mvcc::Timestamp>(slot_count);
};

// Its family `write` is a copy, of the records that the prewrite's keys have from its start on.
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
