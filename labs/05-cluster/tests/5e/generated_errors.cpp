// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: random region errors, at a client whose region cache is partly out of date. This file first
// has a model of the contract in region_errors.hpp, and then the generator of the inputs.
#include <patina/cluster/region_errors.hpp>
#include <testkit/cluster/drawn_map.hpp>
#include <testkit/reach.hpp>

using namespace patina::cluster;
using namespace testkit;

// Makes one call of react(), and checks its result and its changes to the map.
struct ReactionModel {
  using Kind = Trouble::Kind;

  const Trouble& trouble;
  const Route& asked;
  RegionMap& map;
  const std::vector<Route> before = map.routes();
  std::vector<Route> told = {};  // the routes that the region error reports

  void check_reaction() {
    const Next next = react(trouble, asked, map);
    check((next == Next::give_up) == (trouble.kind == Kind::failed),
          "it gives up just after `failed`");
    switch (trouble.kind) {
      case Kind::not_leader:
        check_not_leader(next);
        break;
      case Kind::epoch_changed:
        check_epoch_changed(next);
        break;
      case Kind::unknown_region:
        check(!has_region(asked), "a wrong route is forgotten");
        [[fallthrough]];
      default:
        check(next != Next::ask_again, "without news it does not ask again at once");
    }
    check_other_routes();
  }

  // The route must get the leader that the error names, or lose its leader if none is named. If the
  // map already has a newer epoch, the error is stale, and either retrying or pausing is accepted.
  void check_not_leader(Next next) {
    told = {{asked.region, trouble.leader}};
    const Epoch known = newest_in(before, asked);
    if (known > asked.region.epoch) return;
    const bool has_name = trouble.leader != NodeId{};
    if (known == asked.region.epoch || (known == Epoch{0} && has_name))
      check(has_route(told[0]), "the route has the leader that the node has named, or none");
    check((next == Next::ask_again) == has_name, "it asks again just if a leader is named");
  }

  // A region in the error is new information if its epoch is newer than both the map's and the
  // request's. If it is newer than only one of them, and the map has nothing newer, a solution may
  // treat it as new or as old.
  void check_epoch_changed(Next next) {
    for (const Region& region : trouble.regions) told.push_back({region, leader_after(region)});
    bool may_be_news = false;
    for (const Route& route : told) {
      const Epoch epoch = route.region.epoch;
      const Epoch known = newest_in(before, route);
      may_be_news |= epoch > known || (epoch == known && epoch > asked.region.epoch);
      if (epoch <= known || epoch <= asked.region.epoch) continue;
      const bool is_superseded = newest_in(told, route) > epoch;
      check(is_superseded || has_route(route),
            "the map learns " + show_region(route.region) + ", at the asked node");
      check(next == Next::ask_again, "it asks again after news");
    }
    check(may_be_news || next != Next::ask_again, "it pauses after old news");
  }

  // The leader that `region` must have in the map afterwards: the node that got the request. If the
  // request's route had no leader, task 5d does not say whether the group's old leader is kept in a
  // new epoch, so both results are accepted.
  NodeId leader_after(const Region& region) const {
    const Route* const now = map.find(region.keys.begin);
    if (asked.leader != NodeId{} || now == nullptr || now->region != region) return asked.leader;
    const bool is_kept = std::ranges::any_of(before, [&](const Route& old) {
      return old.region.group == region.group && old.leader == now->leader;
    });
    return is_kept ? now->leader : asked.leader;
  }

  // Checks that the routes of other regions are unchanged, and that no route was invented.
  void check_other_routes() const {
    std::set<GroupId> explained;
    for (const Route& route : told)
      if (has_route(route)) explained.insert(route.region.group);
    for (const Route& old : before) {
      const bool is_asked = old.region.group == asked.region.group;
      const bool may_change_leader = is_asked && trouble.kind == Kind::not_leader;
      if (has_route(old) || (may_change_leader && has_region(old))) {
        explained.insert(old.region.group);
        continue;
      }
      // A route must stay in the map unless the error reports a newer epoch for its keys, or is an
      // unknown_region error about this region. If the error merely names a known region again,
      // that region may get another leader, but it stays in the map.
      const Epoch newest = newest_in(told, old);
      const bool is_replaced =
          newest > old.region.epoch || (newest == old.region.epoch && has_region(old));
      const bool is_wrong = is_asked && trouble.kind == Kind::unknown_region;
      check(is_replaced || is_wrong, "the map keeps the route of " + show_region(old.region));
    }
    for (const auto& [region, leader] : map.routes())
      if (!explained.contains(region.group))
        check(false, numbered("the route to node ", leader.value()) + " of " + show_region(region) +
                         " was known, or is what the node said");
    check(map.routes().size() == explained.size(), "each group has one route");
  }

  bool has_region(const Route& route) const {
    const Route* const found = map.find(route.region.keys.begin);
    return found != nullptr && found->region == route.region;
  }

  bool has_route(const Route& route) const {
    const Route* const found = map.find(route.region.keys.begin);
    return found != nullptr && *found == route;
  }

  // The newest epoch among the routes that overlap `place`, or 0 if none does.
  static Epoch newest_in(const std::vector<Route>& routes, const Route& place) {
    Epoch epoch{0};
    for (const auto& [region, leader] : routes)
      if (region.keys.overlaps(place.region.keys)) epoch = std::max(epoch, region.epoch);
    return epoch;
  }
};

// The state of the map within the key range of the request's route, for measuring coverage.
struct AskedRange {
  const RegionMap& map;
  const Route& asked;

  Kinds kinds() const {
    const std::vector<Route> routes = map.routes();
    const Epoch newest = ReactionModel::newest_in(routes, asked);
    const Route* const first = map.find(asked.region.keys.begin);
    const bool has_region = first != nullptr && first->region == asked.region;
    const bool is_late = newest > asked.region.epoch;
    return {{"an empty map", routes.empty()},
            {"a gap", !routes.empty() && newest == Epoch{0}},
            {"the same route", has_region && first->leader == asked.leader},
            {"the region with another leader", has_region && first->leader != asked.leader},
            {"the region without a leader", has_region && first->leader == NodeId{}},
            {"an older region", newest != Epoch{0} && newest < asked.region.epoch},
            {"a newer region of its group", is_late && first != nullptr},
            {"only newer regions of other groups", is_late && first == nullptr}};
  }
};

// Measures which operations the test runs in which kinds of state. The first seven operations are
// region errors, one for each value of Trouble::Kind.
static const Reach reach("5e troubles",
                         {"not leader", "epoch changed", "unknown region", "not ready",
                          "overloaded", "lost", "failed", "not leader, without a name",
                          "epoch changed, without regions", "epoch changed, with one region"});

struct TroubleGenerator : DrawnMap {
  using DrawnMap::DrawnMap;
  using Kind = Trouble::Kind;

  static std::string leader_words(NodeId node) {
    return node == NodeId{} ? "no leader" : numbered("leader ", node.value());
  }

  static std::string_view operation_of(const Trouble& trouble) {
    if (trouble.kind == Kind::not_leader && trouble.leader == NodeId{})
      return "not leader, without a name";
    if (trouble.kind == Kind::epoch_changed && trouble.regions.empty())
      return "epoch changed, without regions";
    if (trouble.regions.size() == 1) return "epoch changed, with one region";
    return name_of(trouble.kind);
  }

  // Picks the request's route: one that the map has now, or one that it may have had earlier.
  Route draw_asked(Dice& dice) const {
    const Route drawn{draw_recent_region(dice), draw_node(dice)};
    const Route* const known = map.find(drawn.region.keys.begin);
    return dice.one_in(5) && known != nullptr ? *known : drawn;
  }

  // Picks a region for the error to name: the requested region, a region that was split from it, or
  // any other region.
  Region draw_named(const Region& asked, Dice& dice) const {
    if (!dice.one_in(2)) return draw_recent_region(dice);
    std::vector<const Region*> parts;
    for (const Region& each : history)
      if (asked.keys.has(each.keys)) parts.push_back(&each);
    return *parts[dice.below(parts.size())];
  }

  void hear(Dice& dice) {
    const Route asked = draw_asked(dice);
    const auto kind = static_cast<Kind>(dice.below(dice.one_in(2) ? 2 : 7));
    Trouble trouble{kind, draw_node(dice), {}, dice.one_in(2) ? "" : "why"};
    step(show_region(asked.region) + ", asked with " + leader_words(asked.leader) + ", answers " +
         std::string(name_of(kind)) + ", and names " + leader_words(trouble.leader));
    if (kind == Kind::epoch_changed) trouble.regions.resize(dice.size(dice.one_in(8) ? 70 : 3));
    for (Region& region : trouble.regions) {
      region = draw_named(asked.region, dice);
      step("it names " + show_region(region));
    }
    reach.count(operation_of(trouble), AskedRange{map, asked});
    ReactionModel{trouble, asked, map}.check_reaction();
  }
};

TEST_CASE("5e.36 After any region error, a client has the news and its other routes", "[5e.36]") {
  using Draw = TroubleGenerator;
  // `hear` is listed four times so that it is picked more often: region errors have the most cases.
  check_sequences<Draw>({&Draw::split_partly_heard, &Draw::forget, &Draw::look_up, &Draw::hear,
                         &Draw::hear, &Draw::hear, &Draw::hear},
                        10'000, Shrink::numbers);
}
