// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/blame.hpp>

namespace testkit {

std::string own_line(unsigned line, std::source_location where) {
  return detail::file_and_line(where.file_name(), line);
}

std::string blame_in(const Death& death) {
  if (death.asserted() && death.line == 0) return "an assertion that blames no line";
  return death.asserted() ? detail::file_and_line(death.file, death.line) : death.describe();
}

}  // namespace testkit
