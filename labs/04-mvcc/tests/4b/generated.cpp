// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4b: reads of thousands of rows and records, and reads of random rows.
#include <patina/mvcc/read.hpp>
#include <patina/mvcc/scan.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/counting_view.hpp>
#include <testkit/mvcc/drawn_history.hpp>
#include <testkit/mvcc/drawn_table.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace patina::mvcc;
using testkit::mvcc::CountingView;
using testkit::mvcc::DrawnHistory;
using testkit::mvcc::DrawnTable;
using testkit::mvcc::KeyHistory;

TEST_CASE("4b.34 A long answer is complete, and takes no more work for each row", "[4b.34]") {
  check_work([](Meter& meter) {
    const std::size_t size = meter.size();
    std::string rows = "a put 1@2 old";
    for (std::size_t i = 0; i < size; ++i)
      rows += numbered("; a rollback ", 10 + i) + numbered("; e", i) + " erase 1@2" +
              numbered("; k", i) + (i % 3 == 0 ? " lock put 5 x" : " put 1@2 x");
    const testkit::mvcc::Table table(rows);
    const auto view = table.view();
    const Timestamp at{100'000};
    for (const bool is_backward : {false, true}) {
      const Scan scan{"", std::nullopt, at, UINT64_MAX, is_backward, {}};
      meter.all("scan", [&] { REQUIRE(read(*view, scan).rows.size() == size + 1); });
    }
    meter.all("read past rollbacks", [&] {
      REQUIRE(read(*view, Get{"a", at, {}}).value == "old");
    });
    meter.all("versions_since",
              [&] { REQUIRE(versions_since(*view, "a", Timestamp{5}).size() == size); });
  });
}

static Scan draw_scan(const DrawnTable& rows, Dice& dice) {
  Scan scan;
  scan.at = rows.at(static_cast<int>(dice.below(7)) - 3);
  if (dice.one_in(2)) scan.at = rows.at(400);
  scan.limit = dice.size(300);
  if (dice.one_in(2)) scan.limit = rows.unit;
  scan.is_backward = dice.one_in(2);
  const std::string& some_key = rows.names[dice.below(rows.names.size())];
  if (dice.one_in(3)) scan.begin = some_key;
  if (dice.one_in(3)) scan.end = std::max(scan.begin, rows.odd.name);
  scan.passes.assign(dice.size(300), rows.at(1));
  if (!scan.passes.empty() && dice.one_in(2)) {
    const std::size_t place = dice.below(scan.passes.size());
    step(numbered("the reader has this transaction in passes, at index ", place));
    scan.passes[place] = rows.start;
  }
  return scan;
}

static bool blocks_reader(const DrawnTable& rows, const DrawnTable::Key& key, const Scan& scan) {
  if (key.fate == DrawnTable::blocked) return scan.at > rows.at(-1);
  const bool is_passed = std::ranges::count(scan.passes, rows.start) > 0;
  return key.fate == DrawnTable::locked && scan.at > rows.start && !is_passed;
}

// Returns the value that a reader at `at` must see, or an empty string if the key has none.
static std::string visible_value(const DrawnTable& rows, const DrawnTable::Key& key, Timestamp at) {
  if (key.fate == DrawnTable::overwritten && at >= rows.at(3)) return "";
  if (key.fate == DrawnTable::committed && at >= rows.at(2))
    return testkit::mvcc::long_text(key.value);
  return key.name == rows.odd.name && at >= rows.at(-2) ? "old" : "";
}

// Checks a Get of each key. Returns the keys that have a value or a blocking lock.
static std::vector<Scan::Row> check_gets(const DrawnTable& rows, const Scan& scan) {
  step("get each key at " + DrawnTable::show(scan.at));
  const auto view = rows.table.view();
  std::vector<Scan::Row> found;
  for (const DrawnTable::Key& key : rows.keys) {
    const Get::Answer got = read(*view, Get{key.name, scan.at, scan.passes});
    REQUIRE_ABOUT("mvcc.lock-in-the-way",
                  got.blocker.has_value() == blocks_reader(rows, key, scan));
    if (got.blocker) {
      found.push_back({key.name, "", got.blocker});
      continue;
    }
    REQUIRE(got.value.value_or("") == visible_value(rows, key, scan.at));
    if (got.value) found.push_back({key.name, *got.value, std::nullopt});
  }
  return found;
}

static void tell_scan(const Scan& scan) {
  const std::string range = testkit::mvcc::printable(scan.begin + ", " + scan.end.value_or(""));
  step_about("mvcc.scan", "scan [" + range + numbered("), limit ", scan.limit) +
                              (scan.is_backward ? ", backwards" : ""));
}

// `expected` has all rows of the range, in the order of their keys.
static void check_scan(const Scan& scan, const Scan::Answer& answer,
                       std::vector<Scan::Row> expected) {
  if (scan.is_backward) std::ranges::reverse(expected);
  const std::size_t rows_in_range = expected.size();
  expected.resize(std::min<std::uint64_t>(rows_in_range, scan.limit));
  REQUIRE(by_field(answer.rows) == by_field(expected));
  if (rows_in_range != scan.limit) REQUIRE(answer.has_more == (rows_in_range > scan.limit));
}

// Coverage: records which of these operations the random tests run in which kinds of state
// (testkit/reach.hpp). drawn_history.cpp defines the kinds. Reading::count() adds the kind "failed
// view", which means that the disk failed during the call.
static const Reach reach("4b",
                         {"get", "scan", "scan backwards", "lock_on", "is_in_the_way",
                          "seek_version", "versions_since", "value_of"},
                         // These pairs cannot occur. is_in_the_way needs a lock and value_of needs
                         // a record, so both need rows. is_in_the_way takes no view, so no view can
                         // fail in it.
                         {{"is_in_the_way", "no rows"},
                          {"value_of", "no rows"},
                          {"is_in_the_way", "failed view"}});

// One reader that calls each function on the same rows. The disk may fail during a call, and
// read.hpp says that "any answer will do then".
struct Reading {
  const DrawnHistory& rows;
  Dice& dice;
  Timestamp at = {};
  std::vector<Timestamp> passes = {};
  int good_moves = 1'000'000;  // cursor moves that succeed in each call before the disk fails

  void draw_reader() {
    at = rows.draw_moment(dice);
    if (dice.one_in(5)) at = newest;
    std::string text = "a reader at " + DrawnHistory::show_time(at);
    for (const KeyHistory& key : rows.keys) {
      if (!dice.one_in(4) || !key.lock) continue;
      passes.push_back(key.lock->start);
      text += ", which passes " + to_string(key.lock->start);
    }
    const int moves = static_cast<int>(dice.below(8));
    if (dice.one_in(5)) {
      good_moves = moves;
      text += numbered("; in each call, the disk fails after moves: ", moves);
    }
    step(text);
  }

  // Records the call for coverage. Returns true iff the disk did not fail, so that the call's
  // result must be checked.
  bool count(const char* call, const DrawnHistory::Named& named,
             const patina::storage::View& view) const {
    reach.count(call, rows.select(named));
    reach.count(call, Kinds{{"failed view", view.failure().has_value()}});
    return !view.failure();
  }

  // The contract: "A transaction commits at its lock's `min_commit` or later. A reader ignores the
  // locks of the transactions in `passes`."
  bool is_blocked(const KeyHistory& key) const {
    if (!key.lock || key.lock->min_commit > at) return false;
    return std::find(passes.begin(), passes.end(), key.lock->start) == passes.end();
  }

  // Is the result unspecified for this key? A pessimistic lock blocks no read before `newest`. At
  // `newest`, a Get must ignore the lock, and the test does not check Scan or is_in_the_way.
  bool is_open(const KeyHistory& key) const { return is_blocked(key) && is_held(*key.lock); }

  void get(std::size_t index) {
    if (!DrawnHistory::is_needed(dice)) return;
    const KeyHistory& key = rows.keys[index];
    step("get " + rows.show({index}));
    const CountingView view(rows.view(), good_moves);
    const Get::Answer answer = read(view, Get{key.name, at, passes});
    if (!count("get", {index}, view)) return;
    // The contract: "A Get at `newest` [...] also ignores a lock on the transaction's primary key."
    const bool blocks = is_blocked(key) && (at != newest || key.lock->primary != key.name);
    REQUIRE_ABOUT("mvcc.lock-in-the-way", answer.blocker.has_value() == blocks);
    const Get::Answer expected{blocks ? answer.value : key.value_at(at),
                               blocks ? std::optional(Blocker{key.name, *key.lock}) : std::nullopt};
    REQUIRE(answer == expected);
  }

  void look_at_lock(std::size_t index) {
    if (!DrawnHistory::is_needed(dice)) return;
    const KeyHistory& key = rows.keys[index];
    step_about("mvcc.lock-in-the-way", "lock_on and is_in_the_way, for " + rows.show({index}));
    const CountingView view(rows.view(), good_moves);
    const std::optional<Lock> lock = lock_on(view, key.name);
    if (count("lock_on", {index}, view)) check(lock == key.lock, "lock_on gives the key's lock");
    if (!key.lock || is_open(key)) return;
    count("is_in_the_way", {index}, rows.view());
    REQUIRE(is_in_the_way(*key.lock, at, passes) == is_blocked(key));
  }

  // Seeks two keys with one cursor, so the second seek starts wherever the first one ended.
  void seek(std::size_t index) {
    const std::size_t before = dice.below(3);
    if (!DrawnHistory::is_needed(dice)) return;
    step("with one cursor, seek_version and value_of for " + rows.show({before, index}));
    const CountingView view(rows.view(), good_moves);
    const auto cursor = view.cursor(patina::storage::Family::write);
    for (const std::size_t each : {before, index}) {
      const KeyHistory& key = rows.keys[each];
      const KeyHistory::Entry* const entry = key.version_at(at);
      const std::optional<Version> found = seek_version(*cursor, key.name, at);
      if (!count("seek_version", {each}, view)) return;
      REQUIRE(found.has_value() == (entry != nullptr));
      if (entry == nullptr) continue;
      check(*found == Version{entry->at, entry->record}, "it is the newest put or erase by then");
      check(cursor->is_valid() && cursor->key() == encode_version(key.name, entry->at),
            "the cursor ends on the version");
      if (entry->record.kind != RecordKind::put) continue;
      const std::string value = value_of(view, key.name, entry->record);
      if (count("value_of", {each}, view)) check(value == key.value_at(at), "it has its value");
    }
  }

  void list_versions(std::size_t index) {
    if (!DrawnHistory::is_needed(dice)) return;
    step("versions_since for " + rows.show({index}));
    const CountingView view(rows.view(), good_moves);
    const std::vector<Version> versions = versions_since(view, rows.keys[index].name, at);
    if (!count("versions_since", {index}, view)) return;
    std::vector<Version> expected;
    for (const auto& [moment, record] : rows.keys[index].records)
      if (moment >= at) expected.push_back({moment, record});
    check(versions == expected, "it gives all records at or after the moment, the newest first");
  }

  void scan(bool is_backward) {
    Scan request{"", std::nullopt, at, 3 - dice.below(4), is_backward, passes};
    const std::size_t begin = dice.below(8);
    const std::size_t end = dice.below(8);
    if (!DrawnHistory::is_needed(dice)) return;
    if (begin >= 1 && begin <= 3) request.begin = rows.keys[begin - 1].name;
    if (begin == 4) request.begin = rows.keys[0].name + '\0';
    if (end >= 1 && end <= 3) request.end = rows.keys[end - 1].name;
    if (end == 4) request.end = rows.keys[1].name + '\0';
    if (request.end) request.end = std::max(request.begin, *request.end);
    DrawnHistory::Named named;
    std::vector<Scan::Row> expected;
    for (std::size_t index = 0; index < rows.keys.size(); ++index) {
      const KeyHistory& key = rows.keys[index];
      if (key.name < request.begin || (request.end && key.name >= *request.end)) continue;
      if (is_open(key)) return;
      named.push_back(index);
      if (is_blocked(key))
        expected.push_back({key.name, "", Blocker{key.name, *key.lock}});
      else if (const KeyHistory::Value value = key.value_at(at))
        expected.push_back({key.name, *value, std::nullopt});
    }
    tell_scan(request);
    const CountingView view(rows.view(), good_moves);
    const Scan::Answer answer = read(view, request);
    if (count(is_backward ? "scan backwards" : "scan", named, view))
      check_scan(request, answer, expected);
  }
};

static void check_history(Dice& dice) {
  const DrawnHistory rows(dice);
  Reading reading{rows, dice};
  reading.draw_reader();
  for (std::size_t index = 0; index < rows.keys.size(); ++index) reading.get(index);
  const std::size_t index = dice.below(3);
  reading.look_at_lock(index);
  reading.seek(index);
  reading.list_versions(index);
  reading.scan(false);
  reading.scan(true);
  if (!dice.one_in(6) || rows.safepoint != Timestamp()) return;
  step("a reader at 0, which is before every row");
  Reading earliest{rows, dice};
  earliest.get(index);
  earliest.scan(dice.one_in(2));
}

TEST_CASE("4b.35 Reads are right with any keys, timestamps, limits and passes", "[4b.35]") {
  check_cases(170, [](Dice& dice) {
    const DrawnTable rows(dice, static_cast<DrawnTable::Fate>(1 + dice.below(5)));
    const Scan scan = draw_scan(rows, dice);
    std::vector<Scan::Row> expected = check_gets(rows, scan);
    std::erase_if(expected, [&](const Scan::Row& row) {
      return row.key < scan.begin || (scan.end && row.key >= *scan.end);
    });
    std::ranges::sort(expected, {}, &Scan::Row::key);
    tell_scan(scan);
    check_scan(scan, read(*rows.table.view(), scan), expected);
  });
  if (broken_rules() == 0) check_cases(300, check_history);
}
