// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Helpers for a model-based test that lists its operations in a table, and calls them on a few
// numbered objects.
//
// Interface:
//   constexpr Operation kOperations[] = {{"move it to Box #", &Model::move}, ...};
//   names_of(kOperations)                           the `name` of each row, for a Reach
//   call_text("Box", 0, "move it to Box #", 2)      for a step: "Box 0: move it to Box 2"
//
// Thread rule: these functions have no state.
#pragma once

#include <cstddef>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

namespace testkit {

template <class Table>
std::vector<std::string_view> names_of(const Table& table) {
  std::vector<std::string_view> names(std::size(table));
  for (std::size_t i = 0; i < names.size(); ++i) names[i] = table[i].name;
  return names;
}

std::string call_text(const char* subject, std::size_t index, const char* operation,
                      std::size_t other);

}  // namespace testkit
