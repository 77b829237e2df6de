// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5e, second part: what a client does when a node can't answer.
//
// A client's map of regions is a cache, so it is sometimes out of date. Then the node that it asks
// says what is wrong. So a trouble usually brings news, and is seldom an error.
//
// Interface:
//   react(trouble, asked, map)   updates the map, and says what to do next
//
//   trouble          what is known then                       next
//   not_leader       the leader, if the node named one        ask_again; without a name: pause
//   epoch_changed    the regions that are there now           ask_again, the same node; if they are
//                                                             old news, the node lags: pause
//   unknown_region   the route is wrong                       pause, and look the region up again
//   not_ready,       nothing new                              pause
//   overloaded
//   lost             the command may have happened            pause: the same request again is safe
//   failed           asking again won't help                  give_up
//
// A not_leader with a name is news, even if it names the node that was asked. Without one it clears
// the leader of the route, which map.report alone does not. An epoch_changed may name any number of
// regions, and is news if one of them is; their routes name the node that was asked. Routes of
// other regions stay as they are. If a not_leader comes so late that the map has a newer route (one
// of a higher epoch) already, the client may ask by that route at once, or pause. A region is news
// if its epoch is above both that of `asked` and the map's. If it is above only one of the two, and
// not below the map's, it may count as news or not.
//
// So an old route costs one more question at most, and none to the map group.
// Invariants: after a trouble without news there is a pause, so that no client asks in a tight
// loop. A late answer about an old route takes nothing newer out of the map. Only of an
// unknown_region may the newest route go, too: it is looked up again.
// Thread rule: one thread a map. See also: client-rust's handle_region_error, TiKV's errorpb.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/cluster/region_map.hpp>

#include <cstdint>

namespace patina::cluster {

enum class Next : std::uint8_t { ask_again, pause, give_up };

// `asked` is the route by which the request went: a copy, and no part of `map`.
inline Next react(const Trouble& trouble, const Route& asked, RegionMap& map) {
  static_cast<void>(trouble);
  static_cast<void>(asked);
  static_cast<void>(map);
  not_implemented("5e", "learn from the trouble, and say what comes next");
}

}  // namespace patina::cluster
