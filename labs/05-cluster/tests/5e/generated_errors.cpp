// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: random region errors, at a client whose map is partly out of date. First comes the contract
// in region_errors.hpp as a model, and then the generator of its inputs.
#include <patina/cluster/region_errors.hpp>
#include <testkit/cluster/drawn_map.hpp>
#include <testkit/reach.hpp>

using namespace patina::cluster;
using namespace testkit;

// One call of react().
struct ReactionModel {
  using Kind = Trouble::Kind;

  const Trouble& trouble;
  const Route& asked;
  RegionMap& map;
  const std::vector<Route> before = map.routes();
  std::vector<Route> told = {};  // by the trouble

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

  // The route gets the named leader, or loses its own. After a late answer, either Next will do.
  void check_not_leader(Next next) {
    told = {{asked.region, trouble.leader}};
    const Epoch known = newest_in(before, asked);
    if (known > asked.region.epoch) return;
    const bool has_name = trouble.leader != NodeId{};
    if (known == asked.region.epoch || (known == Epoch{0} && has_name))
      check(has_route(told[0]), "the route has the leader that the node has named, or none");
    check((next == Next::ask_again) == has_name, "it asks again just if a leader is named");
  }

  // A region is news if it is newer than the map and the request. If it is newer than only one of
  // them, and the map has nothing newer, it may count as news.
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

  // The node that was asked. If the request's route named none, 5d leaves open whether the group's
  // leader outlasts a new epoch.
  NodeId leader_after(const Region& region) const {
    const Route* const now = map.find(region.keys.begin);
    if (asked.leader != NodeId{} || now == nullptr || now->region != region) return asked.leader;
    const bool is_kept = std::ranges::any_of(before, [&](const Route& old) {
      return old.region.group == region.group && old.leader == now->leader;
    });
    return is_kept ? now->leader : asked.leader;
  }

  // Routes of other regions stay as they are, and none is made up.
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
      // "Only of an unknown_region may the newest route go": a region that the node merely names
      // again may get another leader, but it stays.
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

  // Of the routes that overlap `place`; 0 if there is none.
  static Epoch newest_in(const std::vector<Route>& routes, const Route& place) {
    Epoch epoch{0};
    for (const auto& [region, leader] : routes)
      if (region.keys.overlaps(place.region.keys)) epoch = std::max(epoch, region.epoch);
    return epoch;
  }
};

// What the map has in the range of the route by which the request went.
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

// The first seven are the names of the kinds of Trouble.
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

  // A route that the map has now, or one that the client may have had at another time.
  Route draw_asked(Dice& dice) const {
    const Route drawn{draw_recent_region(dice), draw_node(dice)};
    const Route* const known = map.find(drawn.region.keys.begin);
    return dice.one_in(5) && known != nullptr ? *known : drawn;
  }

  // The asked region itself, what has become of a part of it, or any other region.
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
  // Troubles have the most cases, so they get half of the calls.
  check_sequences<Draw>({&Draw::split_partly_heard, &Draw::forget, &Draw::look_up, &Draw::hear,
                         &Draw::hear, &Draw::hear, &Draw::hear},
                        10'000, Shrink::numbers);
}
