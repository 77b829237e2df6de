// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/proposed_rows.hpp>

namespace patina::cluster {

void ProposedRows::add(const storage::Batch& batch, raft::Index index) {
  for (const storage::Change& change : batch.changes()) {
    Rows& rows = rows_[static_cast<std::size_t>(change.family)];
    const auto row = rows.insert_or_assign(change.key, Row{change.value, index}).first;
    changes_.push_back({index, change.family, row->first});
  }
}

void ProposedRows::drop(raft::Index index) {
  for (; !changes_.empty() && changes_.front().index <= index; changes_.pop_front()) {
    Rows& rows = rows_[static_cast<std::size_t>(changes_.front().family)];
    const auto row = rows.find(changes_.front().key);
    if (row != rows.end() && row->second.index <= index) rows.erase(row);
  }
}

void ProposedRows::clear() {
  for (Rows& rows : rows_) rows.clear();
  changes_.clear();
}

ProposedCursor::ProposedCursor(std::unique_ptr<storage::Cursor> below, const Rows& rows,
                               raft::Index& saw)
    : below_(std::move(below)), rows_(rows), above_(rows.end()), saw_(saw) {}

void ProposedCursor::seek(std::string_view key) {
  below_->seek(key);
  above_ = rows_.lower_bound(key);
  settle_forward();
}

void ProposedCursor::seek_before(std::string_view key) {
  below_->seek_before(key);
  above_ = before(rows_.lower_bound(key));
  settle_backward();
}

void ProposedCursor::seek_last() {
  below_->seek_last();
  above_ = before(rows_.end());
  settle_backward();
}

void ProposedCursor::next() {
  PATINA_ASSERT(is_valid(), "a cursor moves on from a row");
  if (!is_forward_) return seek(std::string(key()) + '\0');
  if (is_above_)
    ++above_;
  else
    below_->next();
  settle_forward();
}

void ProposedCursor::previous() {
  PATINA_ASSERT(is_valid(), "a cursor moves back from a row");
  if (is_forward_) return seek_before(std::string(key()));
  if (is_above_)
    above_ = before(above_);
  else
    below_->previous();
  settle_backward();
}

bool ProposedCursor::is_valid() const { return is_above_ || below_->is_valid(); }

std::string_view ProposedCursor::key() const { return is_above_ ? above_->first : below_->key(); }

std::string_view ProposedCursor::value() const {
  return is_above_ ? std::string_view(*above_->second.value) : below_->value();
}

ProposedCursor::Rows::const_iterator ProposedCursor::before(Rows::const_iterator at) const {
  return at == rows_.begin() ? rows_.end() : std::prev(at);
}

void ProposedCursor::settle_forward() {
  is_forward_ = true;
  for (; above_ != rows_.end(); ++above_) {
    if (below_->is_valid() && below_->key() < above_->first) break;
    if (below_->is_valid() && below_->key() == above_->first) below_->next();
    if (stands_on_row()) return;
  }
  is_above_ = false;
}

void ProposedCursor::settle_backward() {
  is_forward_ = false;
  for (; above_ != rows_.end(); above_ = before(above_)) {
    if (below_->is_valid() && below_->key() > above_->first) break;
    if (below_->is_valid() && below_->key() == above_->first) below_->previous();
    if (stands_on_row()) return;
  }
  is_above_ = false;
}

bool ProposedCursor::stands_on_row() {
  saw_ = std::max(saw_, above_->second.index);
  return is_above_ = above_->second.value.has_value();
}

ProposedView::ProposedView(std::unique_ptr<storage::View> below, const ProposedRows& rows)
    : below_(std::move(below)), rows_(rows) {}

std::optional<std::string> ProposedView::get(storage::Family family, std::string_view key) const {
  const ProposedRows::Rows& rows = rows_.rows(family);
  const auto row = rows.find(key);
  if (row == rows.end()) return below_->get(family, key);
  saw_ = std::max(saw_, row->second.index);
  return row->second.value;
}

std::unique_ptr<storage::Cursor> ProposedView::cursor(storage::Family family) const {
  return std::make_unique<ProposedCursor>(below_->cursor(family), rows_.rows(family), saw_);
}

std::optional<storage::EngineError> ProposedView::failure() const { return below_->failure(); }

}  // namespace patina::cluster
