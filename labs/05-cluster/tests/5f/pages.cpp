// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5f: a plan on its way over regions, which split while it is under way.
#include <testkit/catch.hpp>
#include <testkit/channel.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/mixed_rows.hpp>
#include <testkit/cluster/noted_pages.hpp>
#include <testkit/cluster/orders.hpp>
#include <testkit/cluster/page_cases.hpp>
#include <testkit/cluster/shelf.hpp>

#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace patina::cluster;
using patina::mvcc::Timestamp;
using testkit::step;
using testkit::cluster::NotedPages;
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

// The learner's own run and finish say what a random plan gives in one page.
void check_random_plan(patina::base::Random& random, std::uint64_t row_count) {
  using testkit::cluster::order_key;
  using testkit::cluster::text_of;
  const Plan plan = testkit::cluster::mixed_plan(random);
  const std::vector<Row> rows = testkit::cluster::mixed_rows(random, row_count);
  const std::uint64_t page_rows = 1 + random.below(4);
  const std::string cut = order_key(random.below(row_count));
  Shelf shelf(rows, page_rows, {cut});
  PlanPages pages(plan, {}, Timestamp{30});
  const bool may_stop = plan.order.empty() && plan.measures.empty();
  bool asks_in_vain = false;
  for (std::uint64_t found = 0; !pages.is_done() && shelf.pages < 100;) {
    asks_in_vain = asks_in_vain || (may_stop && shelf.pages > 0 && found >= plan.limit);
    const AskPlan asked = pages.question(shelf.region_of(pages.next()));
    const auto page = shelf.answer(asked);
    if (!page) break;  // rest() says why
    found += page->rows.size();
    pages.take(asked, *page);
  }
  const std::string result = rest(pages, shelf), expected = text_of(finish(plan, run(plan, rows)));
  if (result == expected && !asks_in_vain) return;
  step("the table has the rows " + text_of(rows));
  step("a page has " + std::to_string(page_rows) + " of them, and region 2 begins at " + cut);
  step(testkit::cluster::sql_of(plan));
  REQUIRE(result == expected);
  REQUIRE_FALSE(asks_in_vain);
}

class LearnersPages final : public testkit::cluster::PagesUnderTest {
 public:
  std::vector<Row> run(const Plan& plan, const std::vector<Row>& rows) const override {
    return patina::cluster::run(plan, rows);
  }
  void begin(const Plan& plan, const KeyRange& keys, Timestamp at) override {
    pages_.emplace(plan, keys, at);
  }
  bool is_done() const override { return pages_->is_done(); }
  std::string next() const override { return pages_->next(); }
  AskPlan question(const Region& region) const override { return pages_->question(region); }
  void take(const AskPlan& asked, PlanPage page) override { pages_->take(asked, std::move(page)); }
  std::vector<Row> result() const override { return pages_->result(); }

 private:
  std::optional<PlanPages> pages_;
};

}  // namespace

TEST_CASE("5f.10 A question is for one region in its epoch, and only for keys that it has",
          "[5f.10]") {
  step("group 4 has the keys [c, m) in epoch 7, and the plan reads at timestamp 30");
  const Region region{GroupId{4}, {"c", "m"}, Epoch{7}};
  const auto keys_asked = [&region](const KeyRange& wanted) {
    const AskPlan asked = NotedPages(all_keys(), wanted, Timestamp{30}).question(region);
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
  NotedPages all(all_keys(), {}, Timestamp{30});
  CHECK(rest(all, shelf) == "('a') ('b') ('c') ('d') ('e') ('f') ('g') ('h')");
  step("the keys from c up to g");
  NotedPages some(all_keys(), {"c", "g"}, Timestamp{30});
  CHECK(rest(some, shelf) == "('c') ('d') ('e') ('f')");
}

TEST_CASE("5f.12 A region that splits between two pages loses no row, and shows none twice",
          "[5f.12]") {
  for (const char* const at : {"b", "c", "d", "f"}) {
    Shelf shelf = letters({"g"});
    NotedPages pages(all_keys(), {}, Timestamp{30});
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
  NotedPages first(plan, {}, Timestamp{30});
  CHECK(rest(first, shelf) == "('a') ('b')");
  CHECK(shelf.pages == 1);
  step("the last two keys are on the last pages");
  plan.order = {{0, true}};
  NotedPages last(plan, {}, Timestamp{30});
  CHECK(rest(last, shelf) == "('h') ('g')");
  step("and every page counts for a measure");
  plan = {};
  plan.measures = {{Measure::Kind::count, 0}};
  plan.limit = 1;
  NotedPages count(plan, {}, Timestamp{30});
  CHECK(rest(count, shelf) == "(8)");
  step("try random plans");
  patina::base::Random random(testkit::seed());
  for (std::uint64_t i = 0; i < 400; ++i) check_random_plan(random, 3 + i / 40);
}

TEST_CASE("5f.22 A page without rows does not end the plan", "[5f.22]") {
  const Region first{GroupId{1}, {"", "m"}, Epoch{2}}, last{GroupId{2}, {"m", {}}, Epoch{2}};
  NotedPages pages(all_keys(), {}, Timestamp{30});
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

TEST_CASE("5f.23 A plan is done at the end of its keys, and asks for no key after them",
          "[5f.23]") {
  const Region last{GroupId{2}, {"m", {}}, Epoch{2}};
  NotedPages pages(all_keys(), {"n", "t"}, Timestamp{30});
  step("the plan wants the keys up to t, and the region has no end");
  const AskPlan asked = pages.question(last);
  CHECK(asked.keys.end == "t");
  step("the page is full, and says to go on at t");
  pages.take(asked, {{}, "t"});
  CHECK(pages.is_done());
  step("another plan's keys end where the region ends, and its page does not end early");
  NotedPages exact(all_keys(), {"c", "m"}, Timestamp{30});
  exact.take(exact.question({GroupId{1}, {"", "m"}, Epoch{2}}), {{}, {}});
  CHECK(exact.is_done());
}

TEST_CASE("5f.24 The rows of all pages count towards a limit", "[5f.24]") {
  const Region region{GroupId{1}, {}, Epoch{1}};
  Plan plan = all_keys();
  plan.limit = 3;
  NotedPages pages(plan, {}, Timestamp{30});
  step("the limit is 3, and the first page brings two rows");
  pages.take(pages.question(region), {{Row{std::string("a")}, Row{std::string("b")}}, "c"});
  REQUIRE_FALSE(pages.is_done());
  step("the second page brings the third row");
  pages.take(pages.question(region), {{Row{std::string("c")}}, "d"});
  CHECK(pages.is_done());
}

TEST_CASE("5f.26 A plan sees each row once, for any keys, regions and pages", "[5f.26]") {
  LearnersPages pages;
  testkit::cluster::check_plan_pages(pages);
}
