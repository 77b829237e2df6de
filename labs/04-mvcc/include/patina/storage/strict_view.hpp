// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// StrictView: a View that throws StrictView::Failed from the read during which the View below it
// fails. Code that runs on it sees whole rows or is unwound, and never takes an error for the end
// of the rows.
//
// Interface:
//   const StrictView strict(view);    REQUIRES: `view` outlives it
//   strict.get(), cursor()            as engine.hpp says
// REQUIRES: the caller catches Failed, and no function in between is noexcept.
// Thread rule: that of the View below.
#pragma once

#include <patina/storage/engine.hpp>

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace patina::storage {

class StrictView final : public View {
 public:
  struct Failed {};  // no std::exception, so that a handler for those lets it pass

  explicit StrictView(const View& view) : view_(view) {}

  std::optional<std::string> get(Family family, std::string_view key) const override;
  std::unique_ptr<Cursor> cursor(Family family) const override;
  std::optional<EngineError> failure() const override { return view_.failure(); }

 private:
  class StrictCursor;

  const View& view_;
};

}  // namespace patina::storage
