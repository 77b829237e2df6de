// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ProposedRows: the rows that a leader has proposed but not applied yet, on top of the engine's.
//
// Interface:
//   rows.add(batch, index)       the entry at `index` will change these rows
//   rows.drop(index)             entries up to `index` are applied: the engine has their rows
//   rows.clear()                 the proposed entries will not come, or not as computed
//   ProposedView(below, rows)    a View of both; REQUIRES: the rows do not change while it lives
//     view.saw()                 the highest entry that has changed a row which this view has read
//                                or skipped; Index{0}: none, so the answer depends on none
// Thread rule: one thread.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/raft/types.hpp>
#include <patina/storage/engine.hpp>

#include <algorithm>
#include <array>
#include <deque>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::cluster {

class ProposedRows {
 public:
  struct Row {
    std::optional<std::string> value;  // none: the row goes
    raft::Index index;                 // of the last entry that changes it
  };
  using Rows = std::map<std::string, Row, std::less<>>;

  const Rows& rows(storage::Family family) const { return rows_[static_cast<std::size_t>(family)]; }

  void add(const storage::Batch& batch, raft::Index index);
  void drop(raft::Index index);
  void clear();

 private:
  struct Changed {
    raft::Index index;
    storage::Family family;
    std::string key;
  };

  std::array<Rows, std::size(storage::families)> rows_;
  std::deque<Changed> changes_;  // in the order of the entries
};

// Rows in two layers, in the order of their keys. Whoever turns round begins anew from the key
// where the cursor stands.
class ProposedCursor final : public storage::Cursor {
 public:
  using Rows = ProposedRows::Rows;

  ProposedCursor(std::unique_ptr<storage::Cursor> below, const Rows& rows, raft::Index& saw);
  void seek(std::string_view key) override;
  void seek_before(std::string_view key) override;
  void seek_last() override;
  void next() override;
  void previous() override;
  bool is_valid() const override;
  std::string_view key() const override;
  std::string_view value() const override;

 private:
  Rows::const_iterator before(Rows::const_iterator at) const;

  // Both stand on their first row from here on: the lower key counts, and a row above hides its
  // twin.
  void settle_forward();
  void settle_backward();
  bool stands_on_row();

  std::unique_ptr<storage::Cursor> below_;
  const Rows& rows_;
  Rows::const_iterator above_;  // end: none in this direction
  raft::Index& saw_;
  bool is_above_ = false;  // does the row come from above?
  bool is_forward_ = true;
};

class ProposedView final : public storage::View {
 public:
  ProposedView(std::unique_ptr<storage::View> below, const ProposedRows& rows);
  std::optional<std::string> get(storage::Family family, std::string_view key) const override;
  std::unique_ptr<storage::Cursor> cursor(storage::Family family) const override;
  std::optional<storage::EngineError> failure() const override;

  raft::Index saw() const { return saw_; }

 private:
  std::unique_ptr<storage::View> below_;
  const ProposedRows& rows_;
  mutable raft::Index saw_;
};

}  // namespace patina::cluster
