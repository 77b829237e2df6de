// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks that the work for one page of garbage collection does not grow with the size of the table.
// By the contract, the steps `locks` and `remove` begin at request.begin, and look at only about
// request.limit rows.
#include <testkit/mvcc/collect_model.hpp>

#include <patina/mvcc/compiled_rules.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/counting_view.hpp>
#include <testkit/mvcc/table.hpp>
#include <testkit/notes.hpp>

#include <array>

namespace testkit::mvcc {
namespace {

using patina::mvcc::Collect;

struct TableShape {
  const char* words;
  // Returns the text of the rows for one number. Numbers start at 1000, and the safepoint is 5000.
  std::string (*rows)(std::uint64_t number);
};

std::string versions_of(std::uint64_t number) {
  return std::to_string(2 * number) + numbered("@", 2 * number + 1);
}

const std::array<TableShape, 6> table_shapes = {
    {{"keys that each have an old lock and one put",
      [](std::uint64_t i) {
        return numbered("k", i) + " lock put 30 x;" + numbered("k", i) + " put 10@12 x";
      }},
     {"keys that each have only an erase",
      [](std::uint64_t i) { return numbered("k", i) + " erase 10@12"; }},
     {"keys that each have only a rollback",
      [](std::uint64_t i) { return numbered("k", i) + " rollback 10"; }},
     {"keys that each have a young lock and a young long value",
      [](std::uint64_t i) {
        return numbered("k", i) + " lock put 7000 x;" + numbered("k", i) + " put 6000@6002 x*256";
      }},
     {"old long values of one key",
      [](std::uint64_t i) { return "k1000 put " + versions_of(i) + " x*256"; }},
     {"old erases of one key", [](std::uint64_t i) { return "k1000 erase " + versions_of(i); }}}};

// Counts the lookups of `locks` and of `remove` for three pages each: the first page, a page near
// the last key, and a range of one key. The requests are returned in `pages`.
std::vector<int> count_lookups(const TableShape& shape, std::uint64_t size,
                               std::vector<Collect>& pages) {
  std::string rows;
  for (std::uint64_t i = 0; i < size; ++i) rows += shape.rows(1000 + i) + ";";
  const Table table(rows);
  const auto view = table.view();
  pages.clear();
  for (const Collect::Step what : {Collect::Step::locks, Collect::Step::remove}) {
    pages.push_back({what, Timestamp{5000}, "", std::nullopt, 5});
    pages.push_back({what, Timestamp{5000}, numbered("k", 1000 + size - 10), std::nullopt, 5});
    pages.push_back({what, Timestamp{5000}, "k1001", "k1002", 1024});
  }
  std::vector<int> lookups;
  for (const Collect& page : pages) {
    const CountingView counting(*view);
    static_cast<void>(patina::mvcc::compiled::collect(counting, page));
    lookups.push_back(counting.moves());
  }
  return lookups;
}

}  // namespace

void check_page_work() {
  const NotesPaused paused;
  for (const TableShape& shape : table_shapes) {
    step(std::string("a small table has 30, and a large one 300 ") + shape.words);
    std::vector<Collect> pages;
    const std::vector<int> small = count_lookups(shape, 30, pages);
    const std::vector<int> large = count_lookups(shape, 300, pages);
    for (std::size_t i = 0; i < pages.size(); ++i) {
      const int lookups_in_small_table = small[i];
      const int lookups_in_large_table = large[i];
      if (lookups_in_large_table > 2 * lookups_in_small_table + 20)
        step(std::string("ask for one page of `") +
             (pages[i].step == Collect::Step::locks ? "locks" : "remove") + "` from \"" +
             pages[i].begin + "\" to " + pages[i].end.value_or("the end") +
             numbered(", limit ", pages[i].limit));
      REQUIRE(lookups_in_large_table <= 2 * lookups_in_small_table + 20);
    }
  }
}

}  // namespace testkit::mvcc
