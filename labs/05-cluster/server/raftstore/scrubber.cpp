// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/scrubber.hpp>

namespace patina::cluster {

void Scrubber::step(std::size_t bytes) {
  const std::unique_ptr<storage::View> view = store_.engine.view();
  const std::unique_ptr<storage::Cursor> cursor = view->cursor(storage::families[family_]);
  for (cursor->seek(next_); cursor->is_valid() && debt_ < bytes;) {
    const std::size_t key_bytes = cursor->key().size();
    debt_ += write_cost(key_bytes, cursor->value().size(), 0);
    if (cursor->is_valid()) cursor->next();
  }
  debt_ -= std::min(debt_, bytes);
  next_ = cursor->is_valid() ? cursor->key() : "";
  if (!cursor->is_valid()) family_ = (family_ + 1) % std::size(storage::families);
  static_cast<void>(store_.has_failed(*view));
}

}  // namespace patina::cluster
