// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// JSON for what a node shows, made from the inside out:
//
//   json::object({{"node", json::number(1)}, {"silent", json::list({json::text("node 2")})}})
//
// Names are the program's own words, which need no escape. Everything that came from outside goes
// through text(). A number above 2^53 goes through text() too, because JavaScript would round it.
// Thread rule: pure functions.
#pragma once

#include <server/observability/text.hpp>

#include <concepts>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::seeing::json {

using Field = std::pair<std::string_view, std::string>;

std::string text(std::string_view bytes);
template <std::integral Number>
std::string number(Number number) {
  return std::to_string(number);
}
std::string nothing();
std::string truth(bool is_so);

std::string object(std::initializer_list<Field> fields);

std::string list(const std::vector<std::string>& values);

}  // namespace patina::seeing::json
