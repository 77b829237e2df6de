// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5d: random reports and lookups on a map of regions.
#include <patina/cluster/region_map.hpp>
#include <testkit/cluster/drawn.hpp>
#include <testkit/growth.hpp>
#include <testkit/reach.hpp>

using namespace patina::cluster;
using namespace testkit;

// The state of the map at the key of an operation, for measuring coverage.
struct AtKey {
  const std::vector<Route>& routes;
  const std::set<std::string>& forgotten;
  const std::string& key;

  Kinds kinds() const {
    const Route* holder = nullptr;
    bool ends_here = false;
    for (const Route& route : routes) {
      if (route.region.keys.has(key)) holder = &route;
      ends_here |= route.region.keys.end == key;
    }
    const bool is_held = holder != nullptr;
    return {{"an empty map", routes.empty()},
            {"more than 16 regions", routes.size() > 16},
            {"the empty key", key.empty()},
            {"in a gap", !is_held && !routes.empty()},
            {"where a gap begins", !is_held && ends_here},
            {"where a forgotten region began", !is_held && forgotten.contains(key)},
            {"between two neighbours", is_held && ends_here},
            {"at a region's first key", is_held && holder->region.keys.begin == key},
            {"after a region's first key", is_held && holder->region.keys.begin != key},
            {"in the last region", is_held && !holder->region.keys.end},
            {"in a region without a leader", is_held && holder->leader == NodeId{}}};
  }
};

// The regions of the map that a report overlaps.
struct Overlap {
  const std::vector<Route>& routes;
  const Region& region;

  Kinds kinds() const {
    int older = 0;
    int equal = 0;
    int newer = 0;
    bool is_known = false;
    bool is_changed = false;
    bool has_twin = false;
    for (const auto& [old, leader] : routes) {
      if (!old.keys.overlaps(region.keys)) continue;
      older += old.epoch < region.epoch ? 1 : 0;
      equal += old.epoch == region.epoch ? 1 : 0;
      newer += old.epoch > region.epoch ? 1 : 0;
      is_known |= old == region;
      is_changed |= old.group == region.group && old.keys != region.keys;
      has_twin |= old.group != region.group && old.keys == region.keys;
    }
    return {{"overlaps nothing", older + equal + newer == 0},
            {"overlaps several regions", older + equal + newer > 1},
            {"overlaps an older region", older > 0},
            {"overlaps another region of its epoch", equal > 0 && !is_known},
            {"overlaps a newer region", newer > 0},
            {"overlaps an older and a newer region", older > 0 && newer > 0},
            {"is in the map already", is_known},
            {"its group has another range", is_changed},
            {"another group has its range", has_twin}};
  }
};

static const Reach map_reach("5d map", {"report", "forget", "find", "find_before", "routes"});
static const Reach report_reach("5d reports", {"report a leader", "report no leader"});

struct MapModel {
  // Two groups may begin at borders[i]. Their ids are ids[i] and ids[i + second_group].
  static constexpr std::size_t second_group = 1000;

  RegionMap map;
  std::vector<Route> routes;
  std::set<std::string> forgotten;  // the first keys of forgotten regions
  std::string key;                  // the key that is looked up after each operation
  Epoch epoch;
  std::vector<std::string> borders;
  DrawnIds ids;

  explicit MapModel(Dice& dice)
      : epoch(draw_number(dice)), borders(draw_borders(dice)), ids(dice) {}

  static std::vector<std::string> draw_borders(Dice& dice) {
    std::set<std::string> keys = {""};
    for (int left = dice.one_in(2) ? 4 : 600; left > 0; --left) keys.insert(draw_key(dice));
    return {keys.begin(), keys.end()};
  }

  // Picks the index of a boundary key: often the one at which a region of the map begins, or the
  // one after that.
  std::size_t draw_border(Dice& dice) const {
    if (routes.empty() || !dice.one_in(2)) return dice.below(borders.size());
    const std::string& begin = routes[dice.below(routes.size())].region.keys.begin;
    const auto place = std::ranges::lower_bound(borders, begin) - borders.begin();
    return std::min(static_cast<std::size_t>(place) + dice.below(2), borders.size() - 1);
  }

  void report(Dice& dice) {
    const std::size_t begin = dice.below(borders.size());
    const std::size_t end = begin + 1 + (dice.one_in(4) ? dice.below(3) : 0);
    report_range(begin, end, epoch + dice.below(4), dice);
  }

  void report_wide(Dice& dice) {
    const std::size_t begin = draw_border(dice);
    const std::size_t end = begin + 1 + dice.below(borders.size());
    report_range(begin, end, dice.one_in(9) ? Epoch{draw_number(dice)} : ++epoch + 2, dice);
  }

  void report_range(std::size_t begin, std::size_t end, Epoch its_epoch, Dice& dice) {
    const GroupId group{ids[begin + second_group * dice.below(2)]};
    Region region{group, {borders[begin], {}}, its_epoch};
    if (end < borders.size()) region.keys.end = borders[end];
    if (!routes.empty() && dice.one_in(5)) region = routes[dice.below(routes.size())].region;
    check_report(region, NodeId{ids[dice.below(4)] - 1});
  }

  void check_report(const Region& region, NodeId named) {
    step("report " + show_region(region) + numbered(", leader ", named.value()));
    map_reach.count("report", AtKey{routes, forgotten, region.keys.begin});
    report_reach.count(named == NodeId{} ? "report no leader" : "report a leader",
                       Overlap{routes, region});
    const bool is_taken = map.report({region, named});
    const Route* const found = map.find(region.keys.begin);
    const auto is_rival = [&](const Route& old) { return old.region.keys.overlaps(region.keys); };
    Route route{region, named};
    bool is_news = true;
    for (const Route& old : routes) {
      if (old.region.epoch > region.epoch && is_rival(old)) is_news = false;
      // A report without a leader keeps the known leader of the same region. If the group's range
      // has changed, the map may keep the old leader or drop it.
      if (old.region.group == region.group && named == NodeId{} &&
          (old.region == region || (found != nullptr && found->leader == old.leader)))
        route.leader = old.leader;
    }
    REQUIRE(is_taken == is_news);
    if (!is_news) return;
    std::erase_if(routes, is_rival);
    const auto is_before = [&](const Route& old) {
      return old.region.keys.begin < region.keys.begin;
    };
    routes.insert(std::ranges::partition_point(routes, is_before), route);
  }

  // Makes the map forget a random group. That group may be in the map, may have been replaced by
  // another group, or may never have been reported.
  void forget(Dice& dice) {
    const std::size_t begin = draw_border(dice);
    const GroupId group{ids[begin + second_group * dice.below(2)]};
    step(numbered("forget group ", group.value()));
    map_reach.count("forget", AtKey{routes, forgotten, borders[begin]});
    map.forget(group);
    const auto is_of_group = [&](const Route& each) { return each.region.group == group; };
    if (std::erase_if(routes, is_of_group) > 0) forgotten.insert(borders[begin]);
  }

  void look(Dice& dice) {
    key = dice.one_in(4) ? draw_key(dice) : borders[draw_border(dice)];
    if (dice.one_in(4)) key += '\0';
    step("from now on, look up " + show_key(key));
  }

  void compare() const {
    for (const char* const query : {"routes", "find", "find_before"})
      map_reach.count(query, AtKey{routes, forgotten, key});
    const std::vector<Route> found = map.routes();
    const bool has_regions = std::ranges::equal(found, routes, {}, &Route::region, &Route::region);
    check(found == routes, has_regions ? "map.leader" : "map.newest",
          "routes() has the newest regions and their leaders, in order");
    const Route* at = nullptr;
    const Route* before = nullptr;
    for (const Route& route : routes) {
      const KeyRange& keys = route.region.keys;
      if (keys.has(key)) at = &route;
      if (keys.end.value_or("") == key || (at == &route && keys.begin != key)) before = &route;
    }
    const auto same = [](const Route* a, const Route* b) { return a && b ? *a == *b : a == b; };
    check(same(map.find(key), at), "map.lookup", "find names the region of the key");
    check(same(map.find_before(key), before), "map.lookup", "find_before names the one before it");
  }
};

TEST_CASE("5d.28 In any sequence, the map holds the newest regions, and no more", "[5d.28]") {
  check_sequences<MapModel>(
      {&MapModel::report, &MapModel::report_wide, &MapModel::forget, &MapModel::look}, 5000,
      Shrink::numbers);
  if (broken_rules() > 0) return;
  RegionMap map;
  step("report 1,100 regions");
  for (std::uint64_t i = 1; i <= 1100; ++i) map.report({{GroupId{i}, only(numbered("", i))}, {}});
  REQUIRE(map.routes().size() == 1100);
  const RuleScope scope("cluster.bounded-memory");
  check_no_growth("a region is reported, looked up, and replaced or forgotten", [&](int i) {
    const Region region{GroupId(2000 + i), {"", numbered("k", i)}, Epoch(2 + i)};
    for (const Region& each : {region, region, Region{first_region, {}}})
      map.report({each, NodeId{1}});
    check(map.find(numbered("a", i)) == map.find_before(numbered("b", i)), "one region has both");
    if (i % 2 == 0) map.forget(region.group);
  });
}
