// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4b: random rows with locks among them, read at random moments. A std::map says what is right.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/base/random.hpp>
#include <patina/mvcc/scan.hpp>

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace patina::mvcc;
using patina::base::Random;
using patina::storage::Family;
using testkit::step;
using testkit::mvcc::Table;

namespace {

// Awkward ones, in their order.
const std::vector<std::string> all_keys = {
    "",     std::string(1, '\0'), std::string(8, '\0'), "a",     std::string("a\0", 2),
    "aaaa", "aaaaaaaa",           "aaaaaaaaa",          "\x7fz", "\xff\xff"};

struct Past {
  std::map<Timestamp, std::optional<std::string>> values;  // by commit timestamp
  std::optional<Lock> lock;
};

struct World {
  Table table;
  std::map<std::string, Past> keys;

  explicit World(Random& random) {
    for (const std::string& key : all_keys)
      if (random.chance(4, 5)) draw(random, key);
  }

  void draw(Random& random, const std::string& key) {
    Past& past = keys[key];
    patina::storage::Batch batch;
    std::uint64_t start = 2;
    for (std::uint64_t count = random.below(6); count > 0; --count, start += 10) {
      const std::uint64_t kind = random.below(4);
      Record record{RecordKind::put, Timestamp{start}, "v" + std::to_string(start)};
      const std::uint64_t commit = start + 2 * (1 + random.below(4));
      if (kind == 0) record = {RecordKind::rollback, Timestamp{start}, std::nullopt};
      if (kind == 1) record = {RecordKind::erase, Timestamp{start}, std::nullopt};
      const Timestamp at{kind == 0 ? start : commit};
      batch.put(Family::write, encode_version(key, at), encode(record));
      if (kind > 0) past.values[at] = record.short_value;
    }
    if (random.chance(1, 3)) {
      const std::string primary = random.chance(1, 2) ? key : "elsewhere";
      past.lock = Lock{LockKind::put,
                       primary,
                       Timestamp{start},
                       1000,
                       Timestamp{start + 1 + 10 * random.below(2)},
                       "new"};
      batch.put(Family::lock, encode_key(key), encode(*past.lock));
    }
    table.write(batch);
  }

  std::optional<std::string> value(const std::string& key, Timestamp at) const {
    const auto past = keys.find(key);
    if (past == keys.end()) return std::nullopt;
    const auto next = past->second.values.upper_bound(at);
    return next == past->second.values.begin() ? std::nullopt : std::prev(next)->second;
  }
  const Lock* lock(const std::string& key) const {
    const auto past = keys.find(key);
    return past == keys.end() || !past->second.lock ? nullptr : &*past->second.lock;
  }
  std::optional<Blocker> blocker(const std::string& key, Timestamp at,
                                 const std::vector<Timestamp>& passes) const {
    const Lock* const lock = this->lock(key);
    if (lock == nullptr || lock->min_commit > at) return std::nullopt;
    if (std::count(passes.begin(), passes.end(), lock->start) > 0) return std::nullopt;
    return Blocker{key, *lock};
  }

  std::vector<Scan::Row> rows(const Scan& scan) const {
    std::vector<Scan::Row> rows;
    for (const std::string& key : all_keys) {
      if (key < scan.begin || (scan.end && key >= *scan.end)) continue;
      if (auto blocker = this->blocker(key, scan.at, scan.passes))
        rows.push_back({key, "", std::move(blocker)});
      else if (const auto value = this->value(key, scan.at))
        rows.push_back({key, *value, std::nullopt});
    }
    if (scan.is_backward) std::reverse(rows.begin(), rows.end());
    return rows;
  }
};

std::vector<Timestamp> draw_passes(Random& random) {
  std::vector<Timestamp> passes;
  for (std::uint64_t start = 2; start < 60; start += 10)
    if (random.chance(1, 4)) passes.push_back(Timestamp{start});
  return passes;
}

Timestamp draw_moment(Random& random) {
  return random.chance(1, 8) ? newest : Timestamp{random.below(80)};
}

Scan draw_scan(Random& random) {
  Scan scan;
  scan.begin = all_keys[random.below(all_keys.size())];
  if (random.chance(1, 2)) scan.end = all_keys[random.below(all_keys.size())];
  scan.at = draw_moment(random);
  scan.is_backward = random.chance(1, 2);
  scan.passes = draw_passes(random);
  return scan;
}

}  // namespace

TEST_CASE("4b.h01 Reads among random locks agree with a model", "[4b.h01]") {
  Random random = Random::stream(11, "4b.h01");
  for (int round = 0; round < 60; ++round) {
    step("random rows number " + std::to_string(round + 1) + ", read 60 times");
    const World world(random);
    const auto view = world.table.view();
    for (int i = 0; i < 60; ++i) {
      const std::string& key = all_keys[random.below(all_keys.size())];
      const Get get{key, draw_moment(random), draw_passes(random)};
      const Lock* const lock = world.lock(key);
      const bool is_undecided = get.at == newest && lock != nullptr && lock->primary == key;
      const auto blocker = is_undecided ? std::nullopt : world.blocker(key, get.at, get.passes);
      const Get::Answer answer = read(*view, get);
      REQUIRE_ABOUT("mvcc.lock-in-the-way", answer.blocker == blocker);
      if (!blocker) REQUIRE(answer.value == world.value(key, get.at));
    }
  }
}

TEST_CASE("4b.h02 Scans among random locks agree with a model, in both directions", "[4b.h02]") {
  Random random = Random::stream(12, "4b.h02");
  for (int round = 0; round < 60; ++round) {
    step("random rows number " + std::to_string(round + 1) + ", scanned 60 times");
    const World world(random);
    const auto view = world.table.view();
    for (int i = 0; i < 60; ++i) {
      const Scan scan = draw_scan(random);
      REQUIRE(read(*view, scan).rows == world.rows(scan));
    }
  }
  Scan all;
  all.at = newest;
  CHECK(read(*Table("a put 2@4 x").view(), all).rows.size() == 1);
}

TEST_CASE("4b.h03 Pages of any size, in both directions, make up the whole", "[4b.h03]") {
  Random random = Random::stream(13, "4b.h03");
  for (int round = 0; round < 150; ++round) {
    step("random rows number " + std::to_string(round + 1));
    const World world(random);
    const auto view = world.table.view();
    Scan page = draw_scan(random);
    const std::vector<Scan::Row> whole = world.rows(page);
    std::vector<Scan::Row> joined;
    for (int count = 0; count < 20; ++count) {
      page.limit = 1 + random.below(4);
      const Scan::Answer answer = read(*view, page);
      REQUIRE(answer.rows.size() <= page.limit);
      joined.insert(joined.end(), answer.rows.begin(), answer.rows.end());
      if (!answer.has_more) break;
      REQUIRE_FALSE(answer.rows.empty());
      if (page.is_backward) page.end = answer.rows.back().key;
      if (!page.is_backward) page.begin = answer.rows.back().key + '\0';
    }
    CHECK(joined == whole);
  }
}
