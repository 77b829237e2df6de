// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The parts of an HTTP address that a server has to read.
//
// Interface:
//   read_target("/a%20b?n=5")     {"/a b", {{"n", "5"}}}; nothing: it is no path
//   is_this_machine("[::1]:80")   does a Host field name an IP address or localhost?
//   trimmed(text)                 without blanks at both ends
//
// Thread rule: pure functions.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace patina::http {

using Query = std::map<std::string, std::string>;

struct Target {
  std::string path;
  Query query;
};

std::string_view trimmed(std::string_view text);

std::optional<Target> read_target(std::string_view text);

// Names of other machines lead here too, if somebody wants that. Numbers don't.
bool is_this_machine(std::string_view host);

}  // namespace patina::http
