// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5b: what a region serves, how it splits, and what its log does to it.
#include <patina/base/random.hpp>
#include <patina/cluster/regions.hpp>
#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/noted_regions.hpp>
#include <testkit/cluster/print.hpp>
#include <testkit/rule.hpp>

#include <string>
#include <vector>

using namespace patina::cluster;
using testkit::step;

namespace {

using testkit::noted_regions::apply;
using testkit::noted_regions::divide;
using testkit::noted_regions::refusal;

// Holds "f" up to, and without, "p".
const Region middle{GroupId{3}, {"f", "p"}, Epoch{4}};

bool is_refused(const Region& region, Epoch epoch, const KeyRange& keys) {
  const auto trouble = refusal(region, epoch, keys);
  if (!trouble) return false;
  CHECK(trouble->kind == Trouble::Kind::epoch_changed);
  CHECK(trouble->regions == std::vector<Region>{region});
  return true;
}

Command put(Epoch epoch, const std::string& key) {
  patina::storage::Batch batch;
  batch.put(patina::storage::Family::write, key, "v");
  return {epoch, WriteRows{batch}};
}

std::size_t holders(const std::vector<Region>& regions, const std::string& key) {
  std::size_t count = 0;
  for (const Region& region : regions) count += region.keys.has(key) ? 1 : 0;
  return count;
}

TEST_CASE("5b.01 A region serves a request for its own epoch and its own keys", "[5b.01]") {
  step("the region has the keys [f, p) in epoch 4");
  CHECK_FALSE(is_refused(middle, Epoch{4}, only("f")));
  CHECK_FALSE(is_refused(middle, Epoch{4}, {"g", "h"}));
  CHECK_FALSE(is_refused(middle, Epoch{4}, {"f", "p"}));
  step("a region without an end holds every key behind its beginning");
  CHECK_FALSE(is_refused({GroupId{1}, {"p", {}}, Epoch{1}}, Epoch{1}, {"q", {}}));
}

TEST_CASE("5b.02 A request for an older epoch is refused, and hears what the region is now",
          "[5b.02]") {
  step("the region is in epoch 4, and the request is for epoch 3");
  CHECK(is_refused(middle, Epoch{3}, only("g")));
}

TEST_CASE("5b.03 A replica that is behind refuses a request for a newer epoch (tikv #4125)",
          "[5b.03]") {
  step("the region is in epoch 4, and the request is for epoch 5");
  CHECK(is_refused(middle, Epoch{5}, only("g")));
}

TEST_CASE("5b.04 A region refuses keys outside of its range, in the right epoch too", "[5b.04]") {
  step("the region has the keys [f, p), and e is before them");
  CHECK(is_refused(middle, Epoch{4}, only("e")));
  step("its end belongs to the next region");
  CHECK(is_refused(middle, Epoch{4}, only("p")));
  step("a range that only begins inside");
  CHECK(is_refused(middle, Epoch{4}, {"g", "q"}));
  CHECK(is_refused(middle, Epoch{4}, {"g", {}}));
}

TEST_CASE("5b.05 A split makes two regions that hold each key once, in the next epoch", "[5b.05]") {
  step("split [f, p) of group 3 and epoch 4 at k, for the new group 9");
  const auto halves = divide(middle, "k", GroupId{9});
  REQUIRE(halves.has_value());
  step("the left half keeps the group");
  CHECK(halves->left == Region{GroupId{3}, {"f", "k"}, Epoch{5}});
  step("the right half gets the new group, and begins at the split key");
  CHECK(halves->right == Region{GroupId{9}, {"k", "p"}, Epoch{5}});
}

TEST_CASE("5b.06 There is no split at the first key, at the end, or outside", "[5b.06]") {
  step("try to split [f, p) at f, p, a and z");
  for (const char* const key : {"f", "p", "a", "z"})
    CHECK_FALSE(divide(middle, key, GroupId{9}).has_value());
  step("the region that holds all keys has no key before the empty one");
  CHECK_FALSE(divide({first_region, {}, Epoch{1}}, "", GroupId{2}).has_value());
}

TEST_CASE("5b.07 A command of the region's epoch changes rows, and not the region", "[5b.07]") {
  step("a region in epoch 4 applies a write of epoch 4");
  Region region = middle;
  const Effect effect = apply(region, put(Epoch{4}, "g"));
  CHECK_FALSE(effect.is_refused);
  const Command same = put(Epoch{4}, "g");
  CHECK(effect.batch.changes() == std::get<WriteRows>(same.what).batch.changes());
  CHECK_FALSE(effect.born.has_value());
  CHECK(region == middle);
}

TEST_CASE("5b.08 A command that was proposed before a split and applied after it changes nothing",
          "[5b.08]") {
  Region region = middle;
  testkit::step_about("regions.split", "the leader proposes a split at k, which is applied");
  const Effect split = apply(region, {Epoch{4}, Divide{"k", GroupId{9}}});
  REQUIRE(split.born.has_value());
  CHECK(*split.born == Region{GroupId{9}, {"k", "p"}, Epoch{5}});
  step("a write to the right half, proposed in the old epoch, is applied after it");
  const Effect late = apply(region, put(Epoch{4}, "m"));
  CHECK(late.is_refused);
  CHECK(late.batch.is_empty());
  step("nor does a second split that was proposed with the first");
  const Region before = region;
  CHECK(apply(region, {Epoch{4}, Divide{"h", GroupId{10}}}).is_refused);
  CHECK(region == before);
}

TEST_CASE("5b.09 After any splits the regions hold each key exactly once", "[5b.09]") {
  patina::base::Random random = patina::base::Random::stream(5, "splits");
  std::vector<Region> regions = {{first_region, {}, Epoch{1}}};
  step("200 splits at random keys, most of them possible");
  for (std::uint64_t group = 2; group < 202; ++group) {
    Region& parent = regions[random.below(regions.size())];
    const std::string at = std::to_string(random.below(1000));
    Effect effect = apply(parent, {parent.epoch, Divide{at, GroupId{group}}});
    if (effect.born) regions.push_back(*effect.born);
  }
  REQUIRE(regions.size() > 20);
  for (int key = 0; key < 1000; ++key) REQUIRE(holders(regions, std::to_string(key)) == 1);
  CHECK(holders(regions, "") == 1);
}

TEST_CASE("5b.10 After a split both regions refuse the old route, for every key", "[5b.10]") {
  testkit::step_about("regions.split", "split [f, p) of epoch 4 at k");
  Region left = middle;
  const Effect split = apply(left, {Epoch{4}, Divide{"k", GroupId{9}}});
  REQUIRE(split.born.has_value());
  const Region right = *split.born;
  REQUIRE(left == Region{GroupId{3}, {"f", "k"}, Epoch{5}});
  REQUIRE(right == Region{GroupId{9}, {"k", "p"}, Epoch{5}});
  step("a client still uses epoch 4");
  CHECK(is_refused(left, Epoch{4}, only("g")));
  CHECK(is_refused(right, Epoch{4}, only("m")));
  step("a client that knows both regions is served, by each for its own keys");
  CHECK_FALSE(is_refused(left, Epoch{5}, only("g")));
  CHECK_FALSE(is_refused(right, Epoch{5}, only("m")));
  CHECK(is_refused(left, Epoch{5}, only("m")));
  CHECK(is_refused(right, Epoch{5}, only("g")));
}

TEST_CASE("5b.11 A split that would leave a region without keys is refused when it is applied",
          "[5b.11]") {
  step("[f, p) applies splits at f, p and z");
  for (const char* const at : {"f", "p", "z"}) {
    Region region = middle;
    const Effect effect = apply(region, {Epoch{4}, Divide{at, GroupId{9}}});
    CHECK(effect.is_refused);
    CHECK_FALSE(effect.born.has_value());
    CHECK(region == middle);
  }
}

}  // namespace
