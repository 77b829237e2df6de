// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Keys that live in many places: a request is divided, and its answers are put together again, as
// Service (patina/mvcc/service.hpp) promises.
//
// Interface:
//   divide(request, places)    its parts, one for each place in which it has keys
//   put_together(answers)      REQUIRES: of the parts of one request
// A key's place follows from its last letter. Reads are never divided.
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/requests.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace testkit::mvcc {

std::size_t place_of(const std::string& key, std::size_t places);

std::vector<patina::mvcc::Request> divide(const patina::mvcc::Request& request, std::size_t places);

patina::mvcc::Answer put_together(std::vector<patina::mvcc::Answer> parts);

}  // namespace testkit::mvcc
