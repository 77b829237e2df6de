// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5b: random requests and commands, with long keys, large batches and large epochs.
#include <patina/cluster/regions.hpp>
#include <testkit/cluster/drawn.hpp>

using namespace patina::cluster;
using namespace testkit;

struct RegionModel {
  std::vector<Region> regions;
  DrawnIds ids;

  explicit RegionModel(Dice& dice)
      : regions{{first_region, {}, Epoch{draw_number(dice)}}}, ids(dice) {}
  static Epoch epoch_near(const Region& region, Dice& dice) {
    if (dice.one_in(20)) return Epoch{0};
    return dice.one_in(3) ? Epoch{region.epoch.value() ^ 1ULL << dice.below(64)} : region.epoch;
  }
  static std::string key_near(const Region& region, Dice& dice) {
    const std::string border = dice.one_in(2) ? region.keys.begin : region.keys.end.value_or("");
    const std::string shorter = border.substr(0, border.size() - 1);
    return std::array{draw_key(dice), border + '\0', shorter, border}[dice.below(4)];
  }
  void command(Dice& dice) {
    Region& region = regions[dice.below(regions.size())];
    const Epoch epoch = epoch_near(region, dice);
    const Divide cut{key_near(region, dice), GroupId{ids[regions.size() ^ 512]}};
    const bool is_write = dice.one_in(3);
    step(show_region(region) + numbered(" applies for epoch ", epoch.value()) +
         (is_write ? " a write" : " a split at " + show_key(cut.at)));
    patina::storage::Batch batch;
    for (std::size_t left = is_write ? dice.size(1100) : 0; left > 0; --left) {
      const auto family = patina::storage::families[dice.below(3)];
      const std::string key = draw_key(dice);
      dice.one_in(3) ? batch.erase(family, key) : batch.put(family, key, draw_key(dice));
    }
    const Region old = region;
    const auto halves = divide(old, cut.at, cut.right);
    REQUIRE(halves.has_value() == (old.keys.has(cut.at) && cut.at != old.keys.begin));
    const Effect effect = patina::cluster::apply(
        region, is_write ? Command{epoch, WriteRows{batch}} : Command{epoch, cut});
    REQUIRE(effect.is_refused == (epoch != old.epoch || (!is_write && !halves)));
    check(effect.is_refused ? effect.batch.is_empty() : effect.batch == batch,
          "the effect has just the rows of an accepted write");
    if (effect.is_refused || is_write) return check(region == old && !effect.born, "no split");
    check(region == halves->left && effect.born == halves->right, "apply splits as divide does");
    REQUIRE(region == Region{old.group, {old.keys.begin, cut.at}, old.epoch + 1});
    REQUIRE(halves->right == Region{cut.right, {cut.at, old.keys.end}, old.epoch + 1});
    regions.push_back(halves->right);
  }
  void request(Dice& dice) {
    const Region& region = regions[dice.below(regions.size())];
    KeyRange keys{key_near(region, dice), key_near(region, dice)};
    if (keys.end <= keys.begin) keys.end = dice.one_in(2) ? only(keys.begin).end : std::nullopt;
    const Epoch epoch = epoch_near(region, dice);
    // An empty range has no key inside or outside, but its epoch must be right.
    if (epoch != region.epoch && dice.one_in(4)) keys.end = keys.begin;
    step_about("regions.epoch",
               show_region(region) + " is asked for " + show_region({region.group, keys, epoch}));
    const auto trouble = refusal(region, epoch, keys);
    REQUIRE(trouble.has_value() == (epoch != region.epoch || !region.keys.has(keys)));
    if (!trouble) return;
    check(trouble->kind == Trouble::Kind::epoch_changed, "a refusal is epoch_changed");
    REQUIRE(trouble->regions == std::vector{region});
  }
  void compare() const {}
};

TEST_CASE("5b.17 After any commands, a region accepts just its epoch and its keys", "[5b.17]") {
  check_sequences<RegionModel>({&RegionModel::command, &RegionModel::request}, 4000,
                               Shrink::numbers);
}
