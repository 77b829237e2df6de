// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5f: a plan on its way over regions, which split while it is under way.
#include <patina/cluster/plan_pages.hpp>
#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/shelf.hpp>

#include <string>
#include <utility>
#include <vector>

using namespace patina::cluster;
using patina::mvcc::Timestamp;
using testkit::step;
using testkit::cluster::rest;
using testkit::cluster::Shelf;
using testkit::cluster::turn;

namespace {

// The keys a to h, in regions that answer with pages of two rows.
Shelf letters(const std::vector<std::string>& cuts) {
  std::vector<Row> rows;
  for (char key = 'a'; key <= 'h'; ++key) rows.push_back({std::string(1, key)});
  return Shelf(std::move(rows), 2, cuts);
}

Plan all_keys() {
  Plan plan;
  plan.columns = {0};
  return plan;
}

}  // namespace

TEST_CASE("5f.10 A question is for one region in its epoch, and only for keys that it has",
          "[5f.10]") {
  step("group 4 has the keys [c, m) in epoch 7, and the plan reads at timestamp 30");
  const Region region{GroupId{4}, {"c", "m"}, Epoch{7}};
  const auto keys_asked = [&region](const KeyRange& wanted) {
    const AskPlan asked = PlanPages(all_keys(), wanted, Timestamp{30}).question(region);
    CHECK(asked.group == GroupId{4});
    CHECK(asked.epoch == Epoch{7});
    CHECK(asked.at == Timestamp{30});
    CHECK(asked.plan == all_keys());
    return asked.keys;
  };
  CHECK(keys_asked({"d", "f"}) == KeyRange{"d", "f"});
  CHECK(keys_asked({"d", "x"}) == KeyRange{"d", "m"});
  CHECK(keys_asked({"d", {}}) == KeyRange{"d", "m"});
}

TEST_CASE("5f.11 A plan goes from region to region, and sees each row once", "[5f.11]") {
  Shelf shelf = letters({"d", "g"});
  step("all keys, in three regions");
  PlanPages all(all_keys(), {}, Timestamp{30});
  CHECK(rest(all, shelf) == "('a') ('b') ('c') ('d') ('e') ('f') ('g') ('h')");
  step("the keys from c up to g");
  PlanPages some(all_keys(), {"c", "g"}, Timestamp{30});
  CHECK(rest(some, shelf) == "('c') ('d') ('e') ('f')");
}

TEST_CASE("5f.12 A region that splits between two pages loses no row, and shows none twice",
          "[5f.12]") {
  for (const char* const at : {"b", "c", "d", "f"}) {
    Shelf shelf = letters({"g"});
    PlanPages pages(all_keys(), {}, Timestamp{30});
    step(std::string("the first page ends behind b; then the region splits at ") + at);
    turn(pages, shelf);
    const AskPlan old = pages.question(shelf.region_of(pages.next()));
    shelf.split(at);
    CHECK_FALSE(shelf.answer(old).has_value());
    step("the client has learned of the split, and goes on");
    CHECK(rest(pages, shelf) == "('a') ('b') ('c') ('d') ('e') ('f') ('g') ('h')");
  }
}

TEST_CASE("5f.13 A plan asks for no further page when its result can't change any more",
          "[5f.13]") {
  step("the limit is 2, the plan has no order, and the first page has two rows");
  Shelf shelf = letters({"d", "g"});
  Plan plan = all_keys();
  plan.limit = 2;
  PlanPages first(plan, {}, Timestamp{30});
  CHECK(rest(first, shelf) == "('a') ('b')");
  CHECK(shelf.pages == 1);
  step("the last two keys are on the last pages");
  plan.order = {{0, true}};
  PlanPages last(plan, {}, Timestamp{30});
  CHECK(rest(last, shelf) == "('h') ('g')");
  step("and every page counts for a measure");
  plan = {};
  plan.measures = {{Measure::Kind::count, 0}};
  plan.limit = 1;
  PlanPages count(plan, {}, Timestamp{30});
  CHECK(rest(count, shelf) == "(8)");
}

TEST_CASE("5f.22 A page without rows does not end the plan", "[5f.22]") {
  const Region first{GroupId{1}, {"", "m"}, Epoch{2}}, last{GroupId{2}, {"m", {}}, Epoch{2}};
  PlanPages pages(all_keys(), {}, Timestamp{30});
  step("the first page has no row that counts, and says to go on at f");
  pages.take(pages.question(first), {{}, "f"});
  REQUIRE_FALSE(pages.is_done());
  CHECK(pages.next() == "f");
  step("the rest of the region, up to m, has no rows either");
  pages.take(pages.question(first), {{}, {}});
  REQUIRE_FALSE(pages.is_done());
  CHECK(pages.next() == "m");
  step("a page of the last region, which has no end, says to go on at t");
  pages.take(pages.question(last), {{}, "t"});
  REQUIRE_FALSE(pages.is_done());
  step("the next question begins there, and has the timestamp of the first one");
  CHECK(pages.question(last).keys.begin == "t");
  CHECK(pages.question(last).at.value() == 30);
}

TEST_CASE("5f.23 A plan is done at the end of its keys, and asks for no key behind them",
          "[5f.23]") {
  const Region last{GroupId{2}, {"m", {}}, Epoch{2}};
  PlanPages pages(all_keys(), {"n", "t"}, Timestamp{30});
  step("the plan wants the keys up to t, and the region has no end");
  const AskPlan asked = pages.question(last);
  CHECK(asked.keys.end == "t");
  step("the page is full, and says to go on at t");
  pages.take(asked, {{}, "t"});
  CHECK(pages.is_done());
  step("another plan's keys end where the region ends, and its page does not end early");
  PlanPages exact(all_keys(), {"c", "m"}, Timestamp{30});
  exact.take(exact.question({GroupId{1}, {"", "m"}, Epoch{2}}), {{}, {}});
  CHECK(exact.is_done());
}

TEST_CASE("5f.24 The rows of all pages count towards a limit", "[5f.24]") {
  const Region region{GroupId{1}, {}, Epoch{1}};
  Plan plan = all_keys();
  plan.limit = 3;
  PlanPages pages(plan, {}, Timestamp{30});
  step("the limit is 3, and the first page brings two rows");
  pages.take(pages.question(region), {{Row{std::string("a")}, Row{std::string("b")}}, "c"});
  REQUIRE_FALSE(pages.is_done());
  step("the second page brings the third row");
  pages.take(pages.question(region), {{Row{std::string("c")}}, "d"});
  CHECK(pages.is_done());
}
