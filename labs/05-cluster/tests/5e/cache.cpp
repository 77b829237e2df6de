// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5e: what a region error changes in the region cache, and what it leaves alone.
#include <patina/cluster/region_errors.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/noted_routes.hpp>
#include <testkit/cluster/print.hpp>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

using namespace patina::cluster;
using testkit::step;

namespace {

using testkit::noted_routes::react;

Region part(std::uint64_t group, KeyRange keys, std::uint64_t epoch) {
  return {GroupId{group}, std::move(keys), Epoch{epoch}};
}

// A client that has sent a request for group 1 to node 1. The request's route says that the region
// has the keys up to t, in epoch 2.
struct Client {
  explicit Client(const std::vector<Region>& known) {
    for (const Region& region : known) map.report({region, NodeId{1}});
  }

  std::string hears(Trouble::Kind kind, std::uint64_t leader = 0, std::vector<Region> now = {}) {
    const Route asked{part(1, {"", "t"}, 2), NodeId{1}};
    const Next next = react({kind, NodeId{leader}, std::move(now), ""}, asked, map);
    return next == Next::ask_again ? "ask_again" : next == Next::pause ? "pause" : "give_up";
  }
  std::string hears_of(std::vector<Region> now) {
    return hears(Trouble::Kind::epoch_changed, 0, std::move(now));
  }

  // Lists each group with its key range and its leader, as in "1[,t) at 1; 2[t,) at 0".
  [[nodiscard]] std::string routes() const {
    std::string text;
    for (const Route& each : map.routes())
      text += (text.empty() ? "" : "; ") + to_string(each.region.group) + "[" +
              each.region.keys.begin + "," + each.region.keys.end.value_or("") + ") at " +
              std::to_string(each.leader.value());
    return text;
  }

  RegionMap map;
};

TEST_CASE("5e.30 A client learns every region that an epoch_changed names", "[5e.30]") {
  Client client({part(1, {"", "t"}, 2)});
  step("the region has split twice, and node 1 names three regions");
  CHECK(client.hears_of({part(1, {"", "f"}, 3), part(5, {"f", "m"}, 4), part(6, {"m", "t"}, 4)}) ==
        "ask_again");
  CHECK(client.routes() == "1[,f) at 1; 5[f,m) at 1; 6[m,t) at 1");
}

TEST_CASE("5e.31 An epoch_changed is news if one of its regions is newer than the map", "[5e.31]") {
  const std::vector<Region> halves = {part(1, {"", "f"}, 3), part(5, {"f", "t"}, 3)};
  step("the client knows a newer version of the second half, but not the first half");
  Client right({part(5, {"f", "m"}, 4)});
  CHECK(right.hears_of(halves) == "ask_again");
  step("the client knows a newer version of the first half, but not the second half");
  Client left({part(1, {"", "c"}, 4)});
  CHECK(left.hears_of(halves) == "ask_again");
  step("the client knows newer versions of both halves: the node is behind");
  Client both({part(1, {"", "c"}, 4), part(5, {"f", "m"}, 4)});
  CHECK(both.hears_of(halves) == "pause");
}

TEST_CASE("5e.32 A late epoch_changed or not_leader leaves a newer route in the map", "[5e.32]") {
  Client client({part(1, {"", "c"}, 4)});
  step("the request was for epoch 2, the map has epoch 4 by now, and the answer tells of epoch 3");
  client.hears_of({part(1, {"", "f"}, 3)});
  CHECK(client.routes() == "1[,c) at 1");
  step("another late answer says not_leader, and names nobody");
  client.hears(Trouble::Kind::not_leader);
  CHECK(client.routes().substr(0, 5) == "1[,c)");
}

TEST_CASE("5e.33 A not_leader changes the route of its own region, and no other", "[5e.33]") {
  Client client({part(1, {"", "t"}, 2), part(2, {"t", {}}, 2)});
  step("node 1 led both regions, and says that node 3 leads group 1");
  client.hears(Trouble::Kind::not_leader, 3);
  CHECK(client.routes() == "1[,t) at 3; 2[t,) at 1");
  step("the route has left the map while the request was under way: the leader is still news");
  Client empty({part(2, {"t", {}}, 2)});
  CHECK(empty.hears(Trouble::Kind::not_leader, 3) == "ask_again");
  CHECK(empty.routes() == "1[,t) at 3; 2[t,) at 1");
}

TEST_CASE("5e.34 A trouble that says nothing about routes leaves the map as it is", "[5e.34]") {
  using Kind = Trouble::Kind;
  for (const Kind kind : {Kind::not_ready, Kind::overloaded, Kind::lost, Kind::failed}) {
    Client client({part(1, {"", "t"}, 2), part(2, {"t", {}}, 2)});
    step("the node answers: " + std::string(name_of(kind)));
    client.hears(kind);
    CHECK(client.routes() == "1[,t) at 1; 2[t,) at 1");
  }
}

}  // namespace
