// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/operation_table.hpp>

namespace testkit {

std::string call_text(const char* subject, std::size_t index, const char* operation,
                      std::size_t other) {
  std::string text = std::string(subject) + " " + std::to_string(index) + ": " + operation;
  const std::size_t mark = text.find('#');
  if (mark != std::string::npos) text.replace(mark, 1, std::to_string(other));
  return text;
}

}  // namespace testkit
