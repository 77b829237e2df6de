// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/page_cases.hpp>

#include <testkit/check.hpp>
#include <testkit/cluster/many_cases.hpp>
#include <testkit/cluster/orders.hpp>
#include <testkit/cluster/sql.hpp>
#include <testkit/reach.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

namespace testkit::cluster {
namespace {

using namespace patina::cluster;

const Reach page_reach("5f pages", {"question", "take a page that ends early",
                                    "take a page that is full at its end", "take a whole page"});

std::string keys_words(const KeyRange& keys) {
  return printable("['" + keys.begin + "', " + (keys.end ? "'" + *keys.end + "')" : "no end)"));
}

class PageCase {
 public:
  PageCase(PagesUnderTest& pages, Dice& dice) : pages_(pages) {
    const std::size_t count = 1 + dice.below(dice.one_in(40) ? 400 : 14);
    const PlanDraws draws(dice, count / 2);
    plan_ = draws.plan(dice, count / 2);
    draw_table(draws, count, dice);
    next_ = dice.one_in(2) ? dice.below(count) : 0;
    end_ = dice.one_in(2) ? next_ + dice.below(count - next_) : count;
    at_ = patina::mvcc::Timestamp{dice.one_in(4) ? (1ULL << 40) + 30 : 30};
    keys_ = range(next_, end_);
    step("the plan is " + printable(sql_of(plan_)) + ", for the keys " + keys_words(keys_));
    pages_.begin(plan_, keys_, at_);
  }

  void play(Dice& dice) {
    const PlanRows expected = client_result(plan_, rows_in(next_, end_));
    while (!pages_.is_done()) {
      // The contract says: "Between two pages anything may happen". So the test may call question()
      // several times, and then answers any one of these requests.
      std::vector<Asked> open;
      do {
        const std::optional<Asked> asked = ask(dice);
        if (!asked) return;
        open.push_back(*asked);
      } while (dice.one_in(4));
      if (!answer(open[dice.below(open.size())], dice)) return;
    }
    for (const char* const call : {"is_done() is true; call result()", "call result() again"}) {
      step(call);
      const PlanRows result = pages_.result();
      if (result == expected) continue;
      return check(false, next_ == end_ ? "plan.pages" : "plan.enough",
                   printable("the result for all keys of the plan is " + text_of(expected) +
                             "; actual: " + text_of(result)));
    }
  }

  Kinds kinds() const {
    const bool has_end = end_ < all_keys_.size();
    return {
        {"the first page", page_count_ == 0},
        {"after 64 pages", page_count_ > 64},
        {"the empty key is next", next_ == 0},
        {"keys without an end", !has_end},
        {"the region ends before the keys", region_end_ < end_},
        {"the region ends with the keys", has_end && region_end_ == end_},
        {"the region ends after the keys", has_end && region_end_ > end_},
        {"one row is missing to the limit", may_end_early() && found_ + 1 == plan_.limit},
        {"the limit is reached, with an order", !plan_.order.empty() && found_ >= plan_.limit},
        {"the limit is reached, with measures", !plan_.measures.empty() && found_ >= plan_.limit}};
  }

 private:
  // A request for a page. `end`, like every position in this class, is an index into all_keys_. The
  // index all_keys_.size() means that the range has no end.
  struct Asked {
    AskPlan question;
    std::size_t end;
  };

  // Draws the keys and rows. Every second key is the immediate successor of the key before it (the
  // same key with '\0' appended). About half of the keys have a row.
  void draw_table(const PlanDraws& draws, std::size_t count, Dice& dice) {
    const std::size_t high_from = dice.one_in(4) ? count / 2 : count;
    // The rows get their own random generator. The shrinker can record and simplify only a limited
    // number of the rolls of `dice`, and the rolls that choose the pages matter more.
    Dice of_rows(dice.next());
    for (std::size_t i = 0; i < count; ++i) {
      std::string key = i < 2 ? "" : (i >= high_from ? "\xff" : "") + order_key(i / 2);
      if (i % 2 == 1) key += '\0';
      all_keys_.push_back(key);
      table_.push_back(of_rows.one_in(2) ? draws.row(of_rows, key) : Row());
    }
  }

  KeyRange range(std::size_t begin, std::size_t end) const {
    if (end == all_keys_.size()) return {all_keys_[begin], std::nullopt};
    return {all_keys_[begin], all_keys_[end]};
  }

  PlanRows rows_in(std::size_t begin, std::size_t end) const {
    PlanRows rows;
    for (std::size_t i = begin; i < end; ++i)
      if (!table_[i].empty()) rows.push_back(table_[i]);
    return rows;
  }

  bool may_end_early() const { return plan_.order.empty() && plan_.measures.empty(); }

  void draw_region_of_next(Dice& dice) {
    if (region_end_ > next_ && !dice.one_in(3)) return;
    const std::size_t count = all_keys_.size();
    region_end_ = count - dice.below(count - next_);
    region_.keys = range(dice.below(next_ + 1), region_end_);
    region_.group = GroupId{1 + dice.below(3)};
    region_.epoch = region_.epoch + 1;
  }

  std::optional<Asked> ask(Dice& dice) {
    draw_region_of_next(dice);
    step("question for group " + to_string(region_.group) + " in epoch " +
         to_string(region_.epoch) + ", which has the keys " + keys_words(region_.keys));
    page_reach.count("question", *this);
    Asked asked{pages_.question(region_), std::min(region_end_, end_)};
    const KeyRange keys = range(next_, asked.end);
    const AskPlan& got = asked.question;
    if (got.keys != keys)
      return failed("the question is for " + keys_words(keys) +
                    "; actual: " + keys_words(got.keys));
    if (got.group != region_.group || got.epoch != region_.epoch)
      return failed("the question names the region's group and epoch; actual: group " +
                    to_string(got.group) + " in epoch " + to_string(got.epoch));
    if (got.at != at_)
      return failed("each question reads at " + to_string(at_) + "; actual: " + to_string(got.at));
    return asked;
  }

  static std::nullopt_t failed(const std::string& sentence) {
    check(false, "plan.regions", sentence);
    return std::nullopt;
  }

  // Answers the request with a page. Returns true iff the learner's code is then done, or continues
  // at the right key.
  bool answer(const Asked& asked, Dice& dice) {
    const std::size_t size = asked.end - next_;
    const bool is_early = size > 1 && (size > 14 || dice.one_in(2));
    const std::size_t end =
        is_early ? next_ + 1 + dice.below(std::min<std::size_t>(size - 1, 4)) : asked.end;
    const bool is_full = is_early || (size > 0 && end < all_keys_.size() && dice.one_in(3));
    const PlanRows rows = rows_in(next_, end);
    PlanPage page;
    page.rows = pages_.run(asked.question.plan, rows);
    page.rows_read = rows.size();
    if (is_full) page.next = all_keys_[end];
    step("take the answer to the question for " + keys_words(asked.question.keys) + ": " +
         printable(text_of(page.rows) + (page.next ? ", go on at '" + *page.next + "'" : "")));
    page_reach.count(is_early  ? "take a page that ends early"
                     : is_full ? "take a page that is full at its end"
                               : "take a whole page",
                     *this);
    found_ += page_result(plan_, rows).size();
    ++page_count_;
    next_ = end;
    pages_.take(asked.question, std::move(page));
    return pages_.is_done() || goes_on_rightly();
  }

  bool goes_on_rightly() const {
    if (next_ == end_)
      failed("is_done() is true at the end of the plan's keys");
    else if (may_end_early() && found_ >= plan_.limit)
      check(false, "plan.enough",
            "is_done() is true once the pages have as many rows as the limit");
    else if (pages_.next() != all_keys_[next_])
      failed(printable("next() is '" + all_keys_[next_] + "'; actual: '" + pages_.next() + "'"));
    else
      return true;
    return false;
  }

  PagesUnderTest& pages_;
  Plan plan_;
  KeyRange keys_;
  patina::mvcc::Timestamp at_;
  std::vector<std::string> all_keys_;
  PlanRows table_;  // the row of each key in all_keys_; empty if that key has no row
  Region region_;
  std::size_t region_end_ = 0;
  std::size_t next_ = 0, end_ = 0;
  std::size_t found_ = 0;  // the number of result rows in all pages so far
  std::size_t page_count_ = 0;
};

}  // namespace

void check_plan_pages(PagesUnderTest& pages) {
  check_many_cases(2000, [&](Dice& dice) { PageCase(pages, dice).play(dice); });
}

}  // namespace testkit::cluster
