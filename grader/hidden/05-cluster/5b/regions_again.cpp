// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5b: other epochs, other keys, and a model of a log with many splits.
#include <patina/base/random.hpp>
#include <patina/cluster/regions.hpp>
#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/print.hpp>
#include <testkit/rule.hpp>

#include <string>
#include <utility>
#include <vector>

using namespace patina::cluster;
using patina::base::Random;
using testkit::step;

namespace {

Command put(Epoch epoch, const std::string& key) {
  patina::storage::Batch batch;
  batch.put(patina::storage::Family::write, key, "v");
  return {epoch, WriteRows{batch}};
}

// Keys of one letter, "a" to "j", by their number; 10 stands for no end.
KeyRange letters(std::size_t begin, std::size_t end) {
  KeyRange range{std::string(1, static_cast<char>('a' + begin)), {}};
  if (end < 10) range.end = std::string(1, static_cast<char>('a' + end));
  return range;
}

}  // namespace

TEST_CASE("5b.h01 A command of any other epoch changes neither rows nor the region", "[5b.h01]") {
  step("a region in epoch 7 applies writes and splits of epochs 1, 6, 8 and 300");
  const Region whole{GroupId{3}, {}, Epoch{7}};
  for (const std::uint64_t epoch : {1, 6, 8, 300}) {
    Region region = whole;
    const Effect write = apply(region, put(Epoch{epoch}, "g"));
    CHECK(write.is_refused);
    CHECK(write.batch.is_empty());
    const Effect split = apply(region, {Epoch{epoch}, Divide{"k", GroupId{9}}});
    CHECK(split.is_refused);
    CHECK_FALSE(split.born.has_value());
    CHECK(region == whole);
  }
}

TEST_CASE("5b.h02 A region splits at any bytes, and the last region has no end then", "[5b.h02]") {
  step("split the region from f on at keys with zero bytes, and with bytes above 127");
  const Region last{GroupId{3}, {"f", {}}, Epoch{4}};
  const std::vector<std::string> cuts = {std::string("k\0a", 3), std::string("f\0", 2), "\xff\xfe"};
  for (const std::string& at : cuts) {
    const auto halves = divide(last, at, GroupId{9});
    REQUIRE(halves.has_value());
    CHECK(halves->left == Region{GroupId{3}, {"f", at}, Epoch{5}});
    CHECK(halves->right == Region{GroupId{9}, {at, {}}, Epoch{5}});
  }
}

TEST_CASE("5b.h03 A region refuses every range that is not wholly its own", "[5b.h03]") {
  step("ask each region between a and j for each range between a and j");
  for (std::size_t begin = 0; begin < 10; ++begin)
    for (std::size_t end = begin + 1; end <= 10; ++end) {
      const Region region{GroupId{3}, letters(begin, end), Epoch{4}};
      for (std::size_t first = 0; first < 10; ++first)
        for (std::size_t last = first + 1; last <= 10; ++last) {
          const bool is_own = first >= begin && last <= end;
          const bool is_served = !refusal(region, Epoch{4}, letters(first, last)).has_value();
          REQUIRE(is_served == is_own);
        }
    }
}

TEST_CASE("5b.h04 Each key has the region that a model gives it, after any log", "[5b.h04]") {
  Random random = Random::stream(17, "a log of splits");
  std::vector<Region> regions = {{first_region, {}, Epoch{1}}};
  std::vector<std::uint64_t> model(100, 1);  // the group of each of a hundred keys
  const auto key_of = [](std::size_t i) { return std::string(1, static_cast<char>(i + 20)); };
  step("300 splits, a third of them for an epoch that has passed");
  for (std::uint64_t group = 2; group < 302; ++group) {
    Region& parent = regions[random.below(regions.size())];
    const std::size_t at = 1 + random.below(99);
    const bool is_late = parent.epoch > Epoch{1} && random.chance(1, 3);
    const Epoch epoch{parent.epoch.value() - (is_late ? 1 : 0)};
    const std::uint64_t old = parent.group.value();
    const Effect effect = apply(parent, {epoch, Divide{key_of(at), GroupId{group}}});
    const bool cuts = !is_late && model[at] == old && model[at - 1] == old;
    REQUIRE(effect.is_refused != cuts);
    for (std::size_t i = at; cuts && i < 100 && model[i] == old; ++i) model[i] = group;
    if (effect.born) regions.push_back(*effect.born);
  }
  for (std::size_t i = 0; i < 100; ++i)
    for (const Region& region : regions)
      REQUIRE(region.keys.has(key_of(i)) == (region.group == GroupId{model[i]}));
}

TEST_CASE("5b.h05 A split separates keys to the last byte, and no half serves keys of both",
          "[5b.h05]") {
  const Region whole{GroupId{3}, {}, Epoch{4}};
  step("keys in their order, some with a zero byte at the end, or with bytes above 127");
  const std::vector<std::string> keys = {"",          {"\0", 1}, "k",     {"k\0", 2}, {"k\0\0", 3},
                                         {"k\0a", 3}, "ka",      "k\x7f", "k\x80",    "l"};
  for (std::size_t at = 1; at < keys.size(); ++at) {
    testkit::step_about("regions.split", "split at key number " + std::to_string(at));
    const auto halves = divide(whole, keys[at], GroupId{9});
    REQUIRE(halves.has_value());
    REQUIRE(halves->left.keys.end == keys[at]);
    REQUIRE(halves->right.keys.begin == keys[at]);
    step("ask both halves for each range of these keys");
    for (std::size_t first = 0; first < keys.size(); ++first)
      for (std::size_t last = first; last < keys.size(); ++last) {
        const KeyRange asked{keys[first], only(keys[last]).end};
        REQUIRE(refusal(halves->left, Epoch{5}, asked).has_value() == (last >= at));
        REQUIRE(refusal(halves->right, Epoch{5}, asked).has_value() == (first < at));
      }
  }
}

TEST_CASE("5b.h06 After a split each half refuses to split at keys of the other one", "[5b.h06]") {
  step("split [f, p) at k; then ask each half to split at a key that it does not have");
  Region left{GroupId{3}, {"f", "p"}, Epoch{4}};
  const Effect split = apply(left, {Epoch{4}, Divide{"k", GroupId{9}}});
  REQUIRE(split.born.has_value());
  Region right = *split.born;
  for (const auto& [half, key] : {std::pair(&left, "m"), {&left, "k"}, {&right, "h"}}) {
    const Region before = *half;
    CHECK(apply(*half, {Epoch{5}, Divide{key, GroupId{10}}}).is_refused);
    CHECK(*half == before);
  }
  step("what was refused has cost no epoch: each half still splits at a key of its own");
  CHECK(apply(left, {Epoch{5}, Divide{"h", GroupId{11}}}).born ==
        Region{GroupId{11}, {"h", "k"}, Epoch{6}});
  CHECK(apply(right, {Epoch{5}, Divide{"m", GroupId{12}}}).born ==
        Region{GroupId{12}, {"m", "p"}, Epoch{6}});
}
