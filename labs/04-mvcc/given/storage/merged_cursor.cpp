// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/merged_cursor.hpp>

namespace patina::storage {

void MergedCursor::seek(std::string_view key) {
  is_forward_ = true;
  for_each([&](auto& source) { source.seek(key); });
  settle();
}

void MergedCursor::seek_before(std::string_view key) {
  is_forward_ = false;
  for_each([&](auto& source) { source.seek_before(key); });
  settle();
}

void MergedCursor::seek_last() {
  is_forward_ = false;
  for_each([](auto& source) { source.seek_last(); });
  settle();
}

void MergedCursor::next() {
  PATINA_ASSERT(is_valid(), "next() needs a cursor that stands on a row");
  if (!is_forward_) return seek(std::string(key()) + '\0');  // the smallest key after key()
  leave();
  settle();
}

void MergedCursor::previous() {
  PATINA_ASSERT(is_valid(), "previous() needs a cursor that stands on a row");
  if (is_forward_) return seek_before(std::string(key()));
  leave();
  settle();
}

std::string_view MergedCursor::key() const {
  PATINA_ASSERT(is_valid(), "key() needs a cursor that stands on a row");
  return nearest_ == layers_.size() ? below_->key() : layers_[nearest_].key();
}

std::string_view MergedCursor::value() const {
  PATINA_ASSERT(is_valid(), "value() needs a cursor that stands on a row");
  return nearest_ == layers_.size() ? below_->value() : *layers_[nearest_].value();
}

void MergedCursor::settle() {
  while (true) {
    nearest_ = none;
    if (view_ != nullptr && view_->failure()) return;
    std::string_view nearest;
    std::size_t number = 0;
    for_each([&](const auto& source) {
      const std::size_t own = number++;
      if (!source.is_valid()) return;
      const std::string_view key = source.key();
      if (nearest_ != none && (is_forward_ ? key >= nearest : key <= nearest)) return;
      nearest_ = own;
      nearest = key;
    });
    if (nearest_ >= layers_.size() || layers_[nearest_].value()) return;
    leave();
  }
}

void MergedCursor::leave() {
  const std::string_view left = key();
  std::size_t number = 0;
  const auto go_on = [&](auto& source) { is_forward_ ? source.next() : source.previous(); };
  for_each([&](auto& source) {
    if (number++ != nearest_ && source.is_valid() && source.key() == left) go_on(source);
  });
  nearest_ == layers_.size() ? go_on(*below_) : go_on(layers_[nearest_]);
}

}  // namespace patina::storage
