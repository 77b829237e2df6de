// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/counting_view.hpp>

namespace testkit::mvcc {

class CountingView::CountingCursor final : public patina::storage::Cursor {
 public:
  CountingCursor(std::unique_ptr<patina::storage::Cursor> cursor, const CountingView& view)
      : cursor_(std::move(cursor)), view_(view) {}

  void seek(std::string_view key) override {
    if (may_move()) cursor_->seek(key);
  }
  void seek_before(std::string_view key) override {
    if (may_move()) cursor_->seek_before(key);
  }
  void seek_last() override {
    if (may_move()) cursor_->seek_last();
  }
  void next() override {
    PATINA_ASSERT(is_valid(), "next() needs a cursor that stands on a row");
    if (may_move()) cursor_->next();
  }
  void previous() override {
    PATINA_ASSERT(is_valid(), "previous() needs a cursor that stands on a row");
    if (may_move()) cursor_->previous();
  }
  bool is_valid() const override { return !has_failed_ && cursor_->is_valid(); }
  std::string_view key() const override {
    PATINA_ASSERT(is_valid(), "key() needs a cursor that stands on a row");
    return cursor_->key();
  }
  std::string_view value() const override {
    PATINA_ASSERT(is_valid(), "value() needs a cursor that stands on a row");
    return cursor_->value();
  }

 private:
  bool may_move() {
    has_failed_ = !view_.move();
    return !has_failed_;
  }

  std::unique_ptr<patina::storage::Cursor> cursor_;
  const CountingView& view_;
  bool has_failed_ = false;
};

CountingView::CountingView(const patina::storage::View& view, int good_moves)
    : view_(view), good_moves_(good_moves) {}

std::optional<std::string> CountingView::get(patina::storage::Family family,
                                             std::string_view key) const {
  return move() ? view_.get(family, key) : std::nullopt;
}

std::unique_ptr<patina::storage::Cursor> CountingView::cursor(
    patina::storage::Family family) const {
  return std::make_unique<CountingCursor>(view_.cursor(family), *this);
}

std::optional<patina::storage::EngineError> CountingView::failure() const {
  if (moves_ <= good_moves_) return view_.failure();
  return patina::storage::EngineError{"the disk could not be read"};
}

}  // namespace testkit::mvcc
