// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5d: random sequences on a timestamp window and on a map of regions.
#include <patina/cluster/region_map.hpp>
#include <patina/cluster/timestamp_window.hpp>
#include <testkit/cluster/drawn.hpp>
#include <testkit/growth.hpp>

using namespace patina::cluster;
using namespace testkit;
using patina::mvcc::make_timestamp;

struct WindowModel {
  static constexpr std::uint64_t room = make_timestamp(TimestampWindow::room_ms).value();
  TimestampWindow window;
  Timestamp end, unused;
  std::uint64_t now_ms;

  explicit WindowModel(Dice& dice) : now_ms(draw_number(dice) % (1ULL << 42)) { lead(dice); }
  Timestamp first() const { return std::max(unused, make_timestamp(now_ms)); }
  std::uint64_t left() const { return std::max(end, first()) - first(); }
  void take(Dice& dice) {
    const std::uint64_t edge = std::max<std::uint64_t>(left() / 2, 2) - 1 + dice.below(3);
    const std::array<std::uint64_t, 4> large = {edge, draw_number(dice) + 1, -1ULL, room / 4};
    const std::uint64_t count = dice.one_in(6) ? large[dice.below(4)] : 1 + dice.size(200'000);
    step(numbered("take ", count) + numbered(" at ms ", now_ms));
    const auto taken = window.take(count, now_ms);
    REQUIRE(taken.has_value() == (count <= left() / 2));
    if (!taken) return;
    REQUIRE(*taken == first());
    unused = *taken + 2 * count;
  }
  void apply(Dice& dice) {
    const std::array ends = {first() + room,
                             first() + room / 2 - 2,
                             Timestamp{end.value() / 4 * 2},
                             first() + (2ULL << dice.below(48)),
                             end,
                             first()};
    const Timestamp base = ends[dice.below(6)], applied = base + 2 * dice.below(3);
    step(numbered("apply the end ", applied.value()));
    window.applied(applied);
    end = std::max(end, applied);
  }
  void lead(Dice&) {
    step("lead");
    window.lead();
    unused = end;
  }
  void tick(Dice& dice) {
    const std::uint64_t jump = dice.size(dice.one_in(4) ? 1U << 30 : 3000);
    if (dice.one_in(3)) now_ms = patina::mvcc::milliseconds_of(dice.one_in(2) ? end : unused);
    now_ms = dice.one_in(2) ? now_ms + jump : now_ms - std::min(now_ms, jump);
    step(numbered("the clock shows ms ", now_ms));
  }
  void compare() {
    REQUIRE(window.end() == end);
    const RuleScope scope("time.room");
    const auto next_end = window.next_end(now_ms);
    if (left() != room / 2) REQUIRE(next_end.has_value() == (left() < room / 2));
    if (next_end) REQUIRE(*next_end >= first() + room);
  }
};

TEST_CASE("5d.27 In any sequence, a window gives its next timestamps if they fit", "[5d.27]") {
  check_sequences<WindowModel>(
      {&WindowModel::take, &WindowModel::apply, &WindowModel::tick, &WindowModel::lead}, 20'000,
      Shrink::numbers);
}

struct MapModel {
  RegionMap map;
  std::vector<Route> routes;
  std::string key;  // is looked up after each operation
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
  void report(Dice& dice) {
    const std::size_t begin = dice.below(borders.size());
    const std::size_t end = begin + 1 + (dice.one_in(4) ? dice.below(3) : 0);
    report_range(begin, end, epoch + dice.below(4), dice);
  }
  void report_wide(Dice& dice) {
    const std::size_t begin = dice.below(borders.size()),
                      end = begin + 1 + dice.below(borders.size());
    report_range(begin, end, dice.one_in(9) ? Epoch{draw_number(dice)} : ++epoch + 2, dice);
  }
  void report_range(std::size_t begin, std::size_t end, Epoch its_epoch, Dice& dice) {
    Region region{GroupId{ids[begin + 1000 * dice.below(2)]}, {borders[begin], {}}, its_epoch};
    if (end < borders.size()) region.keys.end = borders[end];
    if (!routes.empty() && dice.one_in(5)) region = routes[dice.below(routes.size())].region;
    const NodeId named{ids[dice.below(4)] - 1};
    step("report " + show_region(region) + numbered(", leader ", named.value()));
    const bool is_taken = map.report({region, named});
    const Route* const found = map.find(region.keys.begin);
    const auto is_rival = [&](const Route& old) { return old.region.keys.overlaps(region.keys); };
    Route route{region, named};
    bool is_news = true;
    for (const Route& old : routes) {
      if (old.region.epoch > region.epoch && is_rival(old)) is_news = false;
      // The leader of the group's earlier range may stay, too.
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
  void forget(Dice& dice) {
    const GroupId group{ids[dice.below(borders.size())]};
    step(numbered("forget group ", group.value()));
    map.forget(group);
    std::erase_if(routes, [&](const Route& each) { return each.region.group == group; });
  }
  void look(Dice& dice) {
    key = dice.one_in(3) ? draw_key(dice) : borders[dice.below(borders.size())];
    if (dice.one_in(4)) key += '\0';
    step("from now on, look up " + show_key(key));
  }
  void compare() const {
    check(map.routes() == routes, "routes() has the newest regions and their leaders, in order");
    const Route *at = nullptr, *before = nullptr;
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
