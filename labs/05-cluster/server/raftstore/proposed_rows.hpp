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

  void add(const storage::Batch& batch, raft::Index index) {
    for (const storage::Change& change : batch.changes()) {
      Rows& rows = rows_[static_cast<std::size_t>(change.family)];
      const auto row = rows.insert_or_assign(change.key, Row{change.value, index}).first;
      changes_.push_back({index, change.family, row->first});
    }
  }

  void drop(raft::Index index) {
    for (; !changes_.empty() && changes_.front().index <= index; changes_.pop_front()) {
      Rows& rows = rows_[static_cast<std::size_t>(changes_.front().family)];
      const auto row = rows.find(changes_.front().key);
      if (row != rows.end() && row->second.index <= index) rows.erase(row);
    }
  }

  void clear() {
    for (Rows& rows : rows_) rows.clear();
    changes_.clear();
  }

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

  ProposedCursor(std::unique_ptr<storage::Cursor> below, const Rows& rows, raft::Index& saw)
      : below_(std::move(below)), rows_(rows), above_(rows.end()), saw_(saw) {}

  void seek(std::string_view key) override {
    below_->seek(key);
    above_ = rows_.lower_bound(key);
    settle_forward();
  }
  void seek_before(std::string_view key) override {
    below_->seek_before(key);
    above_ = before(rows_.lower_bound(key));
    settle_backward();
  }
  void seek_last() override {
    below_->seek_last();
    above_ = before(rows_.end());
    settle_backward();
  }
  void next() override {
    PATINA_ASSERT(is_valid(), "a cursor moves on from a row");
    if (!is_forward_) return seek(std::string(key()) + '\0');
    if (is_above_)
      ++above_;
    else
      below_->next();
    settle_forward();
  }
  void previous() override {
    PATINA_ASSERT(is_valid(), "a cursor moves back from a row");
    if (is_forward_) return seek_before(std::string(key()));
    if (is_above_)
      above_ = before(above_);
    else
      below_->previous();
    settle_backward();
  }

  bool is_valid() const override { return is_above_ || below_->is_valid(); }
  std::string_view key() const override { return is_above_ ? above_->first : below_->key(); }
  std::string_view value() const override {
    return is_above_ ? std::string_view(*above_->second.value) : below_->value();
  }

 private:
  Rows::const_iterator before(Rows::const_iterator at) const {
    return at == rows_.begin() ? rows_.end() : std::prev(at);
  }

  // Both stand on their first row from here on: the lower key counts, and a row above hides its
  // twin.
  void settle_forward() {
    is_forward_ = true;
    for (; above_ != rows_.end(); ++above_) {
      if (below_->is_valid() && below_->key() < above_->first) break;
      if (below_->is_valid() && below_->key() == above_->first) below_->next();
      if (stands_on_row()) return;
    }
    is_above_ = false;
  }
  void settle_backward() {
    is_forward_ = false;
    for (; above_ != rows_.end(); above_ = before(above_)) {
      if (below_->is_valid() && below_->key() > above_->first) break;
      if (below_->is_valid() && below_->key() == above_->first) below_->previous();
      if (stands_on_row()) return;
    }
    is_above_ = false;
  }
  bool stands_on_row() {
    saw_ = std::max(saw_, above_->second.index);
    return is_above_ = above_->second.value.has_value();
  }

  std::unique_ptr<storage::Cursor> below_;
  const Rows& rows_;
  Rows::const_iterator above_;  // end: none in this direction
  raft::Index& saw_;
  bool is_above_ = false;  // does the row come from above?
  bool is_forward_ = true;
};

class ProposedView final : public storage::View {
 public:
  ProposedView(std::unique_ptr<storage::View> below, const ProposedRows& rows)
      : below_(std::move(below)), rows_(rows) {}

  std::optional<std::string> get(storage::Family family, std::string_view key) const override {
    const ProposedRows::Rows& rows = rows_.rows(family);
    const auto row = rows.find(key);
    if (row == rows.end()) return below_->get(family, key);
    saw_ = std::max(saw_, row->second.index);
    return row->second.value;
  }
  std::unique_ptr<storage::Cursor> cursor(storage::Family family) const override {
    return std::make_unique<ProposedCursor>(below_->cursor(family), rows_.rows(family), saw_);
  }
  std::optional<storage::EngineError> failure() const override { return below_->failure(); }

  raft::Index saw() const { return saw_; }

 private:
  std::unique_ptr<storage::View> below_;
  const ProposedRows& rows_;
  mutable raft::Index saw_;
};

}  // namespace patina::cluster
