// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: regions that have split many times, answers in any order, and keys at the borders of regions.
#include <patina/base/random.hpp>
#include <patina/cluster/region_errors.hpp>
#include <patina/cluster/route_request.hpp>
#include <testkit/catch.hpp>
#include <testkit/channel.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/print.hpp>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

using namespace patina;
using namespace patina::cluster;
using base::Random;
using mvcc::Timestamp;
using testkit::step;

namespace {

using Keys = std::vector<std::string>;
using Regions = std::vector<Region>;  // in the order of their keys

// All letters, in any order.
Keys draw_letters(Random& random) {
  Keys letters;
  for (char letter = 'a'; letter <= 'z'; ++letter) letters.emplace_back(1, letter);
  for (std::size_t i = letters.size(); i > 1; --i)
    std::swap(letters[i - 1], letters[random.below(i)]);
  return letters;
}

// One region with all keys, and what has become of it after each of some splits.
std::vector<Regions> draw_splits(Random& random) {
  std::vector<Regions> moments = {{{GroupId{1}, {"", {}}, Epoch{1}}}};
  const Keys cuts = draw_letters(random);
  const std::uint64_t splits = 2 + random.below(6);
  for (std::uint64_t i = 0; i < splits; ++i) {
    Regions regions = moments.back();
    const auto left = std::find_if(regions.begin(), regions.end(),
                                   [&](const Region& each) { return each.keys.has(cuts[i]); });
    left->epoch = Epoch{left->epoch.value() + 1};
    const Region right{GroupId{i + 2}, {cuts[i], left->keys.end}, left->epoch};
    left->keys.end = cuts[i];
    regions.insert(left + 1, right);
    moments.push_back(std::move(regions));
  }
  return moments;
}

Trouble changed(const Regions& regions) {
  Trouble trouble;
  trouble.kind = Trouble::Kind::epoch_changed;
  trouble.regions = regions;
  return trouble;
}

Regions regions_in(const RegionMap& map) {
  Regions regions;
  for (const Route& route : map.routes()) regions.push_back(route.region);
  return regions;
}

}  // namespace

TEST_CASE("5e.h05 A prewrite commits a transaction only if a single region has all of its keys",
          "[5e.h05]") {
  step("the only piece has committed");
  using Answer = mvcc::Prewrite::Answer;
  Answer done, locked;
  done.committed = Timestamp{12};
  CHECK(std::get<Answer>(join({done})) == done);
  step("one region says that it has committed its piece, and another one has only locked its keys");
  CHECK_FALSE(std::get<Answer>(join({done, locked})).committed.has_value());
  CHECK_FALSE(std::get<Answer>(join({locked, done})).committed.has_value());
}

TEST_CASE("5e.h06 A key at the border of two regions is asked for in the region that begins there",
          "[5e.h06]") {
  step("divide a Commit of all letters, in any order, over regions that begin at letters");
  Random random(testkit::seed());
  for (int i = 0; i < 50; ++i) {
    const Regions regions = draw_splits(random).back();
    RegionMap map;
    for (const Region& region : regions) map.report({region, raft::NodeId{1}});
    const Keys keys = draw_letters(random);
    Keys asked;
    for (const Piece& piece : divide(mvcc::Commit{Timestamp{1}, Timestamp{3}, keys}, map).pieces)
      for (const std::string& key : std::get<mvcc::Commit>(piece.request).keys) {
        REQUIRE(piece.route.region == map.find(key)->region);
        asked.push_back(key);
      }
    REQUIRE(std::is_permutation(asked.begin(), asked.end(), keys.begin(), keys.end()));
  }
}

TEST_CASE("5e.h07 Nodes tell of splits in any order, and the client keeps the newest regions",
          "[5e.h07]") {
  step("answers tell of the regions after each of several splits, in any order");
  Random random(testkit::seed());
  for (int i = 0; i < 50; ++i) {
    const std::vector<Regions> moments = draw_splits(random);
    RegionMap map;
    const Route asked{moments.front().front(), raft::NodeId{1}};
    map.report(asked);
    std::vector<Regions> answers(moments.begin() + 1, moments.end());
    while (!answers.empty()) {
      const auto next = answers.begin() + static_cast<std::ptrdiff_t>(random.below(answers.size()));
      react(changed(*next), asked, map);
      answers.erase(next);
    }
    REQUIRE(regions_in(map) == moments.back());
  }
}

TEST_CASE("5e.h08 One answer is enough for a client that has missed many splits", "[5e.h08]") {
  step("one epoch_changed names all regions after several splits");
  Random random(testkit::seed());
  for (int i = 0; i < 50; ++i) {
    const std::vector<Regions> moments = draw_splits(random);
    RegionMap map;
    const Route asked{moments.front().front(), raft::NodeId{3}};
    map.report(asked);
    REQUIRE(react(changed(moments.back()), asked, map) == Next::ask_again);
    REQUIRE(regions_in(map) == moments.back());
    for (const Route& route : map.routes()) REQUIRE(route.leader == asked.leader);
  }
}

TEST_CASE("5e.h09 A node that does not lead one region may lead others, and their routes stay",
          "[5e.h09]") {
  step("node 1 led three regions, and answers not_leader for the one in the middle");
  const Route left{{GroupId{1}, {"", "h"}, Epoch{2}}, raft::NodeId{1}};
  const Route asked{{GroupId{2}, {"h", "p"}, Epoch{3}}, raft::NodeId{1}};
  const Route right{{GroupId{3}, {"p", {}}, Epoch{3}}, raft::NodeId{1}};
  for (const raft::NodeId leader : {raft::NodeId{2}, raft::no_node}) {
    RegionMap map;
    for (const Route& each : {left, asked, right}) map.report(each);
    Trouble wrong;
    wrong.kind = Trouble::Kind::not_leader;
    wrong.leader = leader;
    react(wrong, asked, map);
    for (const Route& other : {left, right}) {
      REQUIRE(map.find(other.region.keys.begin) != nullptr);
      CHECK(*map.find(other.region.keys.begin) == other);
    }
  }
}
