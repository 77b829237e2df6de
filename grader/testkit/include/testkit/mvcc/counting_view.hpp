// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// CountingView: another view, which counts how often a row is looked for or a cursor moves. It can
// fail as a disk does.
//
// Interface:
//   CountingView view(other)          view.moves()
//   CountingView view(other, 3)       three moves go well; then it has failed, and gives nothing
// Tests compare the count with bounds that leave room for other ways to do the same.
// Thread rule: one thread.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/storage/engine.hpp>

#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace testkit::mvcc {

class CountingView final : public patina::storage::View {
 public:
  explicit CountingView(const patina::storage::View& view,
                        int good_moves = std::numeric_limits<int>::max());

  int moves() const { return moves_; }

  std::optional<std::string> get(patina::storage::Family family,
                                 std::string_view key) const override;
  std::unique_ptr<patina::storage::Cursor> cursor(patina::storage::Family family) const override;
  std::optional<patina::storage::EngineError> failure() const override;

 private:
  class CountingCursor;

  // Counts a move. Does it go well?
  bool move() const { return ++moves_ <= good_moves_; }

  const patina::storage::View& view_;
  const int good_moves_;
  mutable int moves_ = 0;
};

}  // namespace testkit::mvcc
