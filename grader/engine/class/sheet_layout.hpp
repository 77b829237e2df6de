// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds out from its headings what each column of a sheet holds.
//
// Interface: SheetLayout(sheet) throws a UsageError if the sheet is no sheet, or is a copy of
// another one. Headings match whatever their case, and may be in any order.
// Thread rule: pure. The sheet must outlive the object.
#pragma once

#include <grader/engine/class/sheets.hpp>

namespace grader {

class SheetLayout {
 public:
  explicit SheetLayout(const Sheet& sheet);

  // One for each column, with the name in lower case. "Score (of 40)" is "score" of 40.
  [[nodiscard]] const std::vector<SheetColumn>& columns() const { return columns_; }
  [[nodiscard]] SheetRow place(std::size_t line) const;
  [[nodiscard]] std::string stamp(std::size_t line) const;
  [[nodiscard]] std::string cell(std::size_t line, const std::string& name) const;
  // The id of the test or task that a row without a stamp may be about.
  [[nodiscard]] std::string subject(std::size_t line) const;
  [[nodiscard]] bool is_stamp_column(std::size_t column) const { return column == stamps_; }

 private:
  const Sheet& sheet_;
  std::vector<SheetColumn> columns_;
  std::size_t stamps_ = 0;
};

}  // namespace grader
