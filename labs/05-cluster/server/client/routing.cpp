// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/routing.hpp>

#include <patina/cluster/region_errors.hpp>
#include <patina/cluster/route_request.hpp>
#include <server/client/later_requests.hpp>

namespace patina::cluster {

Routing route_request(const mvcc::Request& request, const RegionMap& cache) {
  Division division = divide_any(request, cache);
  Routing routing;
  if (division.unknown) {
    routing.unknown = std::move(division.unknown);
  } else if (division.pieces.size() == 1) {
    Piece& piece = division.pieces.front();
    routing.single = RegionRequest{std::move(piece.route), std::move(piece.request)};
  } else {
    routing.several.reserve(division.pieces.size());
    for (Piece& piece : division.pieces) routing.several.push_back(std::move(piece.request));
  }
  return routing;
}

mvcc::Answer join_answers(std::vector<mvcc::Answer> answers) {
  return join_any(std::move(answers));
}

Retry on_region_error(const Trouble& error, const Route& route, RegionMap& cache) {
  const Next next = react(error, route, cache);
  if (next == Next::give_up) return Retry::never;
  return next == Next::pause ? Retry::after_backoff : Retry::at_once;
}

}  // namespace patina::cluster
