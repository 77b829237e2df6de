// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/strict_view.hpp>

namespace patina::storage {

class StrictView::StrictCursor final : public Cursor {
 public:
  StrictCursor(const View& view, Family family) : view_(view), cursor_(view.cursor(family)) {}

  void seek(std::string_view key) override {
    cursor_->seek(key);
    check();
  }
  void seek_before(std::string_view key) override {
    cursor_->seek_before(key);
    check();
  }
  void seek_last() override {
    cursor_->seek_last();
    check();
  }
  void next() override {
    cursor_->next();
    check();
  }
  void previous() override {
    cursor_->previous();
    check();
  }

  bool is_valid() const override { return cursor_->is_valid(); }
  std::string_view key() const override { return cursor_->key(); }
  std::string_view value() const override {
    const std::string_view value = cursor_->value();
    if (value.empty()) check();
    return value;
  }

 private:
  void check() const {
    if (view_.failure()) throw Failed{};
  }

  const View& view_;
  const std::unique_ptr<Cursor> cursor_;
};

std::optional<std::string> StrictView::get(Family family, std::string_view key) const {
  std::optional<std::string> value = view_.get(family, key);
  if (view_.failure()) throw Failed{};
  return value;
}

std::unique_ptr<Cursor> StrictView::cursor(Family family) const {
  return std::make_unique<StrictCursor>(view_, family);
}

}  // namespace patina::storage
