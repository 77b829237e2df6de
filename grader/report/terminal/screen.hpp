// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Cuts a report to the height of a terminal.
//
// Interface: fit_screen(parts, rows, columns) returns the parts in their original order, without
// empty lines. It divides the screen's rows among the parts in two passes, each in order of rank:
// first every part gets up to its `share_rows`, and then the parts get the rows that remain.
// wrap_screen(text, columns) breaks long lines at spaces. A line that is broken loses its colours.
// rows_of(text, columns) counts the rows that the text then takes.
// Invariants: the text takes at most `rows` rows, also after wrap_screen. No sentence breaks off
// without three dots.
// Thread rule: pure.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace grader {

// What stays of a part that does not fit. A list has a heading, and then its entries.
enum class Keeps {
  beginning,      // of a sentence or a value, which then ends with three dots
  all,            // or nothing
  first_entries,  // of a list
  last_entries,   // of a list: those marked with >>, and then those before the last mark
};

struct ScreenPart {
  std::string text;
  int rank = 0;  // the part with the lowest rank gets its rows first
  std::size_t share_rows = 0;
  Keeps keeps = Keeps::beginning;
};

std::size_t rows_of(const std::string& text, std::size_t columns);
std::string fit_screen(const std::vector<ScreenPart>& parts, std::size_t rows, std::size_t columns);
std::string wrap_screen(const std::string& text, std::size_t columns);

}  // namespace grader
