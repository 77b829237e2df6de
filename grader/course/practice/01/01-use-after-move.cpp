// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Practice 1 of 10. What does `name` contain when the last line reads it?
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

std::size_t store(std::vector<std::string>& names, std::string name) {
  names.push_back(std::move(name));
  return name.size();
}
