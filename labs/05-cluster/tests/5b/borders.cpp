// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5b: keys with arbitrary bytes at the boundaries of regions, and the effects of applying a
// command.
#include <patina/cluster/regions.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/noted_regions.hpp>
#include <testkit/cluster/print.hpp>

#include <string>

using namespace patina::cluster;
using namespace std::string_literals;
using patina::storage::Family;
using testkit::step;

namespace {

using testkit::noted_regions::apply;
using testkit::noted_regions::divide;
using testkit::noted_regions::refusal;

std::string verdict(const KeyRange& held, const KeyRange& asked) {
  return refusal({GroupId{3}, held, Epoch{4}}, Epoch{4}, asked) ? "refused" : "served";
}

TEST_CASE("5b.12 A command of a newer epoch is refused too, and changes nothing", "[5b.12]") {
  const Region before{GroupId{2}, {"c", "x"}, Epoch{4}};
  Region region = before;
  patina::storage::Batch batch;
  batch.put(Family::write, "d", "v");
  step("a region in epoch 4 applies a write of epoch 5");
  const Effect write = apply(region, {Epoch{5}, WriteRows{batch}});
  CHECK(write.is_refused);
  CHECK(write.batch.is_empty());
  step("it applies a split of epoch 5");
  const Effect split = apply(region, {Epoch{5}, Divide{"m", GroupId{9}}});
  CHECK(split.is_refused);
  CHECK_FALSE(split.born.has_value());
  CHECK(region == before);
}

TEST_CASE("5b.13 A split cuts at the whole key, whatever bytes it has", "[5b.13]") {
  step("split [c, x) at a key of three bytes: m, a zero byte and 1");
  const auto halves = divide({GroupId{2}, {"c", "x"}, Epoch{4}}, "m\0001"s, GroupId{9});
  REQUIRE(halves.has_value());
  CHECK(halves->left.keys.end.value_or("").size() == 3);
  CHECK(halves->right.keys.begin.size() == 3);
  step("a key that only begins with the region's first key is inside of the region");
  CHECK(divide({GroupId{2}, {"c", "x"}, Epoch{4}}, "c\0"s, GroupId{9}).has_value());
}

TEST_CASE("5b.14 A region checks both ends of a range, to the last byte", "[5b.14]") {
  step("the range ends inside of the region, but begins before it");
  CHECK(verdict({"f", "p"}, {"e", "g"}) == "refused");
  step("a region without an end still has a beginning");
  CHECK(verdict({"f", {}}, {"e", {}}) == "refused");
  step("the region ends at p, and the range a zero byte later: it holds the key p");
  CHECK(verdict({"f", "p"}, {"g", "p\0"s}) == "refused");
  step("bytes above 127 come after all letters");
  CHECK(verdict({"f", "p"}, {"g", "\xe0"}) == "refused");
  CHECK(verdict({"f", "\xe0"}, {"g", "z"}) == "served");
}

TEST_CASE("5b.15 The last region splits too, and its right half has no end", "[5b.15]") {
  step("split the region that has all keys from f on");
  const auto halves = divide({GroupId{2}, {"f", {}}, Epoch{1}}, "t", GroupId{7});
  REQUIRE(halves.has_value());
  CHECK(halves->left == Region{GroupId{2}, {"f", "t"}, Epoch{2}});
  CHECK(halves->right == Region{GroupId{7}, {"t", {}}, Epoch{2}});
}

TEST_CASE("5b.16 An applied split is not refused, and the region becomes its left half",
          "[5b.16]") {
  Region region{GroupId{2}, {"c", "x"}, Epoch{4}};
  step("apply a split at m in the region's epoch");
  const Effect effect = apply(region, {Epoch{4}, Divide{"m", GroupId{9}}});
  CHECK_FALSE(effect.is_refused);
  CHECK(region == Region{GroupId{2}, {"c", "m"}, Epoch{5}});
  CHECK(effect.born == Region{GroupId{9}, {"m", "x"}, Epoch{5}});
  CHECK(effect.batch.is_empty());
  step("a write without rows is not refused either");
  CHECK_FALSE(apply(region, {Epoch{5}, WriteRows{}}).is_refused);
}

}  // namespace
