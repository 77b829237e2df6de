// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/build/strong_symbols.hpp>

namespace grader {

bool lists_strong_symbol(const std::string& listing) {
  for (const char* type : {" T ", " D ", " B ", " R "}) {
    for (std::size_t at = listing.find(type); at != std::string::npos;
         at = listing.find(type, at + 1)) {
      const std::string name = listing.substr(at, listing.find('\n', at) - at);
      if (!has(name, "patina_unit_") && !has(name, "__odr_asan")) return true;
    }
  }
  return false;
}

}  // namespace grader
