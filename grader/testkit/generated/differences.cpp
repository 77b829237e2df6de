// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/differences.hpp>

#include <algorithm>
#include <vector>

namespace testkit {
namespace {

using Fields = std::vector<std::string>;

constexpr int shown_fields_max = 4;
constexpr const char* left_out = "...";

// Splits the text at ", " and "; ", after removing a string's quotes or a list's braces.
Fields split_fields(std::string text) {
  if (text.size() > 2 && text.starts_with('"') && text.ends_with('"'))
    text = text.substr(1, text.size() - 2);
  else if (text.size() > 4 && text.starts_with("{ ") && text.ends_with(" }"))
    text = text.substr(2, text.size() - 4);
  Fields fields(1);
  for (const char letter : text) {
    if (letter == ' ' && (fields.back().ends_with(',') || fields.back().ends_with(';'))) {
      fields.back().pop_back();
      fields.emplace_back();
    } else {
      fields.back() += letter;
    }
  }
  return fields;
}

// Pads the shorter list with "(nothing)" fields, which go before the suffix that both lists share.
void align(Fields& shorter, const Fields& longer) {
  const auto common_end = std::mismatch(shorter.rbegin(), shorter.rend(), longer.rbegin()).first;
  shorter.insert(common_end.base(), longer.size() - shorter.size(), "(nothing)");
}

std::string differing_fields(const Fields& own, const Fields& other) {
  std::string text;
  int shown = 0;
  for (std::size_t i = 0; i < own.size(); ++i) {
    const bool is_shown = own[i] != other[i] && ++shown <= shown_fields_max;
    if (!is_shown && text.ends_with(left_out)) continue;
    if (i > 0) text += ", ";
    text += is_shown ? own[i] : left_out;
  }
  return text;
}

}  // namespace

void keep_differences(std::string& left, std::string& right) {
  Fields left_fields = split_fields(left);
  Fields right_fields = split_fields(right);
  if (left_fields == right_fields) return;
  if (left_fields.size() < right_fields.size())
    align(left_fields, right_fields);
  else
    align(right_fields, left_fields);
  left = differing_fields(left_fields, right_fields);
  right = differing_fields(right_fields, left_fields);
}

}  // namespace testkit
