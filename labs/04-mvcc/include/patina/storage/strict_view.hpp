// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// StrictView: wraps a View, and throws StrictView::Failed as soon as a read of that View fails.
// Code that uses it either sees complete data or is aborted by the exception, so it cannot mistake
// an error for the end of the rows.
//
// Interface:
//   const StrictView strict(view);    REQUIRES: `view` outlives it
//   strict.get(), cursor()            as engine.hpp says
// REQUIRES: the caller catches Failed, and no function in between is noexcept.
// Thread rule: the same as for the wrapped View.
#pragma once

#include <patina/storage/engine.hpp>

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace patina::storage {

class StrictView final : public View {
 public:
  struct Failed {};  // not a std::exception, so that handlers for those do not catch it

  explicit StrictView(const View& view) : view_(view) {}

  std::optional<std::string> get(Family family, std::string_view key) const override;
  std::unique_ptr<Cursor> cursor(Family family) const override;
  std::optional<EngineError> failure() const override { return view_.failure(); }

 private:
  class StrictCursor;

  const View& view_;
};

}  // namespace patina::storage
