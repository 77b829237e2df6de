// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Cuts a report to the height of a terminal.
//
// Interface: fit_screen(parts, rows, columns) returns the parts in their original order, without
// empty lines. It divides the screen's rows among the parts in two passes, each in order of rank:
// first every part gets up to its `share_rows`, and then the parts get the rows that remain.
// wrap_screen(text, columns) breaks long lines at spaces. A line that is broken loses its colours.
// Invariant: the text takes at most `rows` rows, also after wrap_screen.
// Thread rule: pure.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace grader {

struct ScreenPart {
  std::string text;
  int rank = 0;  // the part with the lowest rank gets its rows first
  std::size_t share_rows = 0;
  // If the part must be cut, keep its heading and its end, rather than its beginning. The end is
  // the last entry that is marked with >>, if there is one.
  bool keeps_end = false;
};

std::string fit_screen(const std::vector<ScreenPart>& parts, std::size_t rows, std::size_t columns);
std::string wrap_screen(const std::string& text, std::size_t columns);

}  // namespace grader
