// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Routing: which regions a request goes to, and what a client does after a region error.
//
// Interface:
//   route_request(request, cache)          one request for each region that holds some of its keys
//   join_answers(answers)                  one answer out of the answers of these regions
//   on_region_error(error, route, cache)   updates the region cache, and says when to retry
//
// Task 5e has the rules. The client reaches them only through this header, which does not include
// them, so that an edit in 5e does not recompile the client.
// Thread rule: one thread for each cache.
#pragma once

#include <patina/cluster/questions.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace patina::cluster {

class RegionMap;

struct RegionRequest {
  Route route;
  mvcc::Request request;
  bool is_keys_only = false;  // for a Scan: return the keys without their values
  mvcc::Timestamp fresh{};
};

// At most one of the three has a value.
struct Routing {
  std::optional<std::string> unknown;   // a key whose region is not in the cache
  std::optional<RegionRequest> single;  // one region holds all keys
  std::vector<mvcc::Request> several;   // one request for each region
};

enum class Retry : std::uint8_t { at_once, after_backoff, never };

// REQUIRES: the request is not a Scan or a Collect, which visit their regions one after the other.
Routing route_request(const mvcc::Request& request, const RegionMap& cache);
// REQUIRES: there is at least one answer, and all are of one kind.
mvcc::Answer join_answers(std::vector<mvcc::Answer> answers);
// REQUIRES: `route` is a copy, not a reference into the cache.
Retry on_region_error(const Trouble& error, const Route& route, RegionMap& cache);

}  // namespace patina::cluster
