// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5b: random requests and commands, with long keys, large batches and large epochs.
#include <patina/cluster/regions.hpp>
#include <testkit/cluster/drawn.hpp>
#include <testkit/reach.hpp>

using namespace patina::cluster;
using namespace testkit;

// A region, together with the epoch and the key of an operation on it.
struct Situation {
  const Region& region;
  std::optional<Epoch> epoch;
  std::optional<std::string> key;  // where a request begins, or a split cuts

  Kinds kinds() const {
    const auto& [begin, end] = region.keys;
    return {{"the only region", begin.empty() && !end},
            {"the first of several regions", begin.empty() && end},
            {"an inner region", !begin.empty() && end},
            {"the last of several regions", !begin.empty() && !end},
            {"a region of one key", region.keys == only(begin)},
            {"an older epoch", epoch && *epoch < region.epoch},
            {"the same epoch", epoch == region.epoch},
            {"a newer epoch", epoch && *epoch > region.epoch},
            {"a key before the range", key && *key < begin},
            {"the first key", key == begin},
            {"a key inside", key && *key != begin && region.keys.has(*key)},
            {"the key at the end", key && key == end},
            {"a key after the end", key && end && *key > *end}};
  }
};

// Measures which operations the test runs in which kinds of state. The pairs cannot occur: divide()
// takes no epoch, and the test gives no key for a write.
static const Reach reach("5b",
                         {"divide", "apply a split", "apply a write", "request no key",
                          "request one key", "request a range", "request without an end"},
                         {{"divide", "an older epoch"},
                          {"divide", "the same epoch"},
                          {"divide", "a newer epoch"},
                          {"apply a write", "a key before the range"},
                          {"apply a write", "the first key"},
                          {"apply a write", "a key inside"},
                          {"apply a write", "the key at the end"},
                          {"apply a write", "a key after the end"}});

struct RegionModel {
  std::vector<Region> regions;
  DrawnIds ids;

  explicit RegionModel(Dice& dice)
      : regions{{first_region, {}, Epoch{draw_number(dice)}}}, ids(dice) {}

  static Epoch epoch_near(const Region& region, Dice& dice) {
    if (dice.one_in(20)) return Epoch{0};
    if (dice.one_in(10)) return dice.one_in(2) ? region.epoch + 1 : region.epoch - 1;
    return dice.one_in(4) ? Epoch{region.epoch.value() ^ 1ULL << dice.below(64)} : region.epoch;
  }

  static std::string key_near(const Region& region, Dice& dice) {
    const std::string border = dice.one_in(2) ? region.keys.begin : region.keys.end.value_or("");
    const std::string shorter = border.substr(0, border.size() - 1);
    const std::array keys = {draw_key(dice), border + '\0', shorter, border};
    return keys[dice.below(4)];
  }

  static patina::storage::Batch draw_batch(Dice& dice) {
    patina::storage::Batch batch;
    for (std::size_t left = dice.size(1100); left > 0; --left) {
      const auto family = patina::storage::families[dice.below(3)];
      const std::string key = draw_key(dice);
      if (dice.one_in(3))
        batch.erase(family, key);
      else
        batch.put(family, key, draw_key(dice));
    }
    return batch;
  }

  static void check_halves(const Region& old, const Divide& cut,
                           const std::optional<Halves>& halves) {
    const RuleScope scope("regions.split");
    REQUIRE(halves.has_value() == (old.keys.has(cut.at) && cut.at != old.keys.begin));
    if (!halves) return;
    REQUIRE(halves->left == Region{old.group, {old.keys.begin, cut.at}, old.epoch + 1});
    REQUIRE(halves->right == Region{cut.right, {cut.at, old.keys.end}, old.epoch + 1});
  }

  void split(Dice& dice) {
    Region& region = regions[dice.below(regions.size())];
    const Region old = region;
    const Epoch epoch = epoch_near(old, dice);
    const Divide cut{key_near(old, dice), GroupId{ids[regions.size() ^ 512]}};
    step(show_region(old) + numbered(" applies for epoch ", epoch.value()) + " a split at " +
         show_key(cut.at));

    reach.count("divide", Situation{old, std::nullopt, cut.at});
    const auto halves = divide(old, cut.at, cut.right);
    check_halves(old, cut, halves);
    reach.count("apply a split", Situation{old, epoch, cut.at});
    const Effect effect = patina::cluster::apply(region, Command{epoch, cut});
    REQUIRE(effect.is_refused == (epoch != old.epoch || !halves));
    check(effect.batch.is_empty(), "a split changes no rows");
    if (effect.is_refused)
      return check(region == old && !effect.born, "a refused split changes no region");
    check(region == halves->left && effect.born == halves->right, "apply splits as divide does");
    regions.push_back(halves->right);
  }

  void write(Dice& dice) {
    Region& region = regions[dice.below(regions.size())];
    const Region old = region;
    const Epoch epoch = epoch_near(old, dice);
    step(show_region(old) + numbered(" applies for epoch ", epoch.value()) + " a write");
    const patina::storage::Batch batch = draw_batch(dice);

    reach.count("apply a write", Situation{old, epoch, std::nullopt});
    const Effect effect = patina::cluster::apply(region, Command{epoch, WriteRows{batch}});
    REQUIRE(effect.is_refused == (epoch != old.epoch));
    check(effect.is_refused ? effect.batch.is_empty() : effect.batch == batch,
          "the effect has just the rows of an accepted write");
    check(region == old && !effect.born, "a write changes no region");
  }

  static KeyRange draw_range(const Region& region, Dice& dice) {
    if (dice.one_in(10)) return region.keys;
    KeyRange keys{key_near(region, dice), key_near(region, dice)};
    if (keys.end <= keys.begin) keys.end = dice.one_in(2) ? only(keys.begin).end : std::nullopt;
    if (dice.one_in(6)) keys.end = keys.begin;
    return keys;
  }

  static const char* request_for(const KeyRange& keys) {
    if (!keys.end) return "request without an end";
    if (keys.end == keys.begin) return "request no key";
    return keys == only(keys.begin) ? "request one key" : "request a range";
  }

  void request(Dice& dice) {
    const Region& region = regions[dice.below(regions.size())];
    const KeyRange keys = draw_range(region, dice);
    const Epoch epoch = epoch_near(region, dice);
    step_about("regions.epoch",
               show_region(region) + " is asked for " + show_region({region.group, keys, epoch}));
    reach.count(request_for(keys), Situation{region, epoch, keys.begin});
    const auto trouble = refusal(region, epoch, keys);
    // The contract lets a region serve or refuse an empty range that begins outside of it.
    if (keys.end != keys.begin || epoch != region.epoch || region.keys.has(keys.begin))
      REQUIRE(trouble.has_value() == (epoch != region.epoch || !region.keys.has(keys)));
    if (!trouble) return;
    check(trouble->kind == Trouble::Kind::epoch_changed, "a refusal is epoch_changed");
    REQUIRE(trouble->regions == std::vector{region});
  }

  void compare() const {}
};

TEST_CASE("5b.17 After any commands, a region accepts just its epoch and its keys", "[5b.17]") {
  using Draw = RegionModel;
  // Draw::request is listed twice so that it is picked more often, because it has the most cases.
  check_sequences<Draw>({&Draw::split, &Draw::write, &Draw::request, &Draw::request}, 8000,
                        Shrink::numbers);
}
