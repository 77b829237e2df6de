// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// MergedCursor: a Cursor over layers and the engine below them, as if they were one.
//
// Interface:
//   MergedCursor(layers, below)   the newest layer first
//   MergedCursor(layers, below, view)   no more rows once `view`, which made `below`, has failed
//
// Of rows with one key the newest counts, and an erased one hides those under it. All sources go
// the same way: each stands on its next row in that direction, and the nearest of them is ours.
// When the cursor turns, each of them seeks anew. Thread rule: one thread.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/storage/engine.hpp>
#include <patina/storage/layer.hpp>

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace patina::storage {

class MergedCursor final : public Cursor {
 public:
  MergedCursor(std::vector<LayerCursor> layers, std::unique_ptr<Cursor> below)
      : layers_(std::move(layers)), below_(std::move(below)) {}
  MergedCursor(std::vector<LayerCursor> layers, std::unique_ptr<Cursor> below, const View& view)
      : layers_(std::move(layers)), below_(std::move(below)), view_(&view) {}

  void seek(std::string_view key) override;
  void seek_before(std::string_view key) override;
  void seek_last() override;
  void next() override;
  void previous() override;

  bool is_valid() const override { return nearest_ != none; }
  std::string_view key() const override;
  std::string_view value() const override;

 private:
  static constexpr std::size_t none = static_cast<std::size_t>(-1);

  template <class Act>
  void for_each(Act act) {
    for (LayerCursor& layer : layers_) act(layer);
    act(*below_);
  }

  // Finds the nearest row that is not erased. Sources are numbered from the newest on.
  void settle();

  // Every source that stands on our key goes on. The one that holds the key goes last.
  void leave();

  std::vector<LayerCursor> layers_;
  const std::unique_ptr<Cursor> below_;
  const View* const view_ = nullptr;
  std::size_t nearest_ = none;
  bool is_forward_ = true;
};

}  // namespace patina::storage
