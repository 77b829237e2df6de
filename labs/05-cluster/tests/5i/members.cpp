// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5i: majorities with a single voter, with learners, and in a joint configuration.
#include <patina/cluster/zones.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/check_answers.hpp>
#include <testkit/cluster/noted_zones.hpp>
#include <testkit/cluster/zone_cases.hpp>
#include <testkit/cluster/zoned_scene.hpp>

using namespace patina::cluster;
using testkit::step;
using testkit::cluster::check_answers;
using testkit::cluster::draw_zone_case;
using testkit::cluster::nodes_of;
using testkit::cluster::sites_in;
using testkit::cluster::ZoneCase;

namespace {

using testkit::noted_zones::outlives;

TEST_CASE("5i.23 Learners neither save a single voter nor enlarge a majority", "[5i.23]") {
  const Sites sites = sites_in({"a", "b", "c", "a", "a"});
  step("a single voter, alone or with learners in two other zones");
  CHECK_FALSE(outlives({nodes_of({1}), {}, {}}, sites));
  CHECK_FALSE(outlives({nodes_of({1}), {}, nodes_of({2, 3})}, sites));
  step("three voters in three zones, and two learners in the first");
  CHECK(outlives({nodes_of({1, 2, 3}), {}, nodes_of({4, 5})}, sites));
}

TEST_CASE("5i.24 Each half of a joint region needs its own majority of living voters", "[5i.24]") {
  Sites sites = sites_in({"a", "b", "c", "d", "e"});
  step("each node has its own zone; a single voter becomes three, or three become one");
  CHECK_FALSE(outlives({nodes_of({1, 2, 3}), nodes_of({1}), {}}, sites));
  CHECK_FALSE(outlives({nodes_of({1}), nodes_of({1, 2, 3}), {}}, sites));
  step("three voters become five");
  CHECK(outlives({nodes_of({1, 2, 3, 4, 5}), nodes_of({1, 2, 3}), {}}, sites));
  step("node 4 replaces node 3, which is dead; node 5 is a learner");
  sites[2].health = Health::dead;
  CHECK_FALSE(outlives({nodes_of({1, 2, 4}), nodes_of({1, 2, 3}), nodes_of({5})}, sites));
  step("two of three old voters are in a zone that has no new voter");
  CHECK_FALSE(outlives({nodes_of({3, 4, 5}), nodes_of({1, 2, 3}), {}},
                       sites_in({"a", "a", "b", "c", "d"})));
  check_answers(4000, draw_zone_case, &ZoneCase::outlives,
                [](const ZoneCase& drawn) { return outlives(drawn.members, drawn.sites); });
}

}  // namespace
