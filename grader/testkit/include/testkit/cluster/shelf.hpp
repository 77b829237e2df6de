// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Shelf: rows in regions that answer plans page by page, and split whenever a test says so (5f).
//
//   Shelf shelf(rows, 2, {"d", "g"});       pages of two rows; three regions, cut at these keys
//   PlanPages pages(plan, {}, at);
//   turn(pages, shelf);                     asks for one page, as a client that knows all regions
//   shelf.split("b");
//   rest(pages, shelf)                      asks for all others; the result as text
//
// Interface:
//   shelf.region_of(key), split(at)
//   shelf.answer(asked)                     nothing: the region refuses
//   shelf.pages                             how many pages it has given
//
// REQUIRES: the rows are in the order of their keys. Thread rule: one thread.
#pragma once

#include <patina/cluster/plan_pages.hpp>
#include <patina/cluster/regions.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/noted_plans.hpp>
#include <testkit/cluster/region_words.hpp>
#include <testkit/cluster/sql.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace testkit::cluster {

class Shelf {
 public:
  Shelf(std::vector<Row> rows, std::size_t page_rows, const std::vector<std::string>& cuts)
      : rows_(std::move(rows)), page_rows_(page_rows) {
    for (const std::string& each : cuts) split(each);
  }

  const patina::cluster::Region& region_of(const std::string& key) const {
    return *std::find_if(regions_.begin(), regions_.end(),
                         [&key](const auto& each) { return each.keys.has(key); });
  }
  void split(const std::string& at) {
    const patina::cluster::Region whole = region_of(at);
    const patina::cluster::GroupId right{regions_.size() + 1};
    const auto halves = patina::cluster::divide(whole, at, right).value();
    std::erase(regions_, whole);
    regions_.push_back(halves.left);
    regions_.push_back(halves.right);
    note_parts("a split makes ", halves.left, "\n  and ", halves.right);
  }

  std::optional<patina::cluster::PlanPage> answer(const patina::cluster::AskPlan& asked) {
    const patina::cluster::Region& region = region_of(asked.keys.begin);
    note_parts("a question for group ", asked.group, ", epoch ", asked.epoch, ", keys ", asked.keys,
               "\n  comes to ", region);
    if (asked.group != region.group || refusal(region, asked.epoch, asked.keys))
      return std::nullopt;
    ++pages;
    std::vector<Row> rows;
    patina::cluster::PlanPage page;
    for (const Row& row : rows_) {
      const std::string& key = std::get<std::string>(row.front());
      if (page.next || !asked.keys.has(key)) continue;
      rows.push_back(row);
      if (rows.size() == page_rows_) page.next = key + '\0';
    }
    page.rows = run(asked.plan, rows);
    note_parts("the page has ", page.rows, ", next: ", page.next);
    return page;
  }

  int pages = 0;

 private:
  std::vector<Row> rows_;
  std::size_t page_rows_;
  std::vector<patina::cluster::Region> regions_ = {
      {patina::cluster::first_region, {}, patina::cluster::Epoch{1}}};
};

inline void turn(patina::cluster::PlanPages& pages, Shelf& shelf) {
  const patina::cluster::AskPlan asked = pages.question(shelf.region_of(pages.next()));
  std::optional<patina::cluster::PlanPage> page = shelf.answer(asked);
  if (!page)
    step("the region refuses a question for the keys from '" + asked.keys.begin + "' up to " +
         (asked.keys.end ? "'" + *asked.keys.end + "'" : "the last key") + ", in group " +
         to_string(asked.group) + " and epoch " + to_string(asked.epoch));
  REQUIRE(page.has_value());
  pages.take(asked, std::move(*page));
}

inline std::string rest(patina::cluster::PlanPages& pages, Shelf& shelf) {
  for (int i = 0; i < 1000 && !pages.is_done(); ++i) turn(pages, shelf);
  if (!pages.is_done()) step("after 1000 pages the plan still goes on, at '" + pages.next() + "'");
  REQUIRE(pages.is_done());
  return cluster::text_of(pages.result());
}

}  // namespace testkit::cluster
