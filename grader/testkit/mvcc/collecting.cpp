// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/collecting.hpp>

#include <testkit/mvcc/decoded.hpp>
#include <testkit/mvcc/request_notes.hpp>
#include <testkit/rule.hpp>

namespace testkit::mvcc {

Collect page_of(Collect::Step step, std::uint64_t safepoint, std::uint64_t limit) {
  Collect page;
  page.step = step;
  page.safepoint = Timestamp{safepoint};
  page.limit = limit;
  return page;
}

Collect::Answer apply_page(Table& table, const Collect& page) {
  return apply_page(table, *table.view(), page);
}

Collect::Answer apply_page(Table& table, const patina::storage::View& view, const Collect& page) {
  auto done = noted_call([&] { return collect(view, page); }, "collect(", page, ")");
  // A page that changes nothing and does not advance would repeat for ever, as collect() is pure.
  if (done.batch.is_empty() && done.answer.next == page.begin) {
    const RuleScope scope("mvcc.collect-pages");
    const std::string key = '"' + printable(page.begin) + '"';
    broke_rule("the page began at " + key + ", removed nothing, and said to go on at " + key +
               ", so the next page will do the same");
    REQUIRE(done.answer.next != page.begin);  // ends the test
  }
  return table.apply(std::move(done));
}

std::uint64_t remove_old(Table& table, std::uint64_t safepoint, std::uint64_t limit) {
  step("remove what is older than safepoint " + std::to_string(safepoint) + ", " +
       std::to_string(limit) + " rows a page");
  Collect page = page_of(Collect::Step::remove, safepoint, limit);
  std::uint64_t removed = 0;
  for (int pages = 0; pages < 2000; ++pages) {
    const auto answer = apply_page(table, page);
    removed += answer.removed;
    if (!answer.next) return removed;
    page.begin = *answer.next;
  }
  check(false, "mvcc.collect-pages", "the step comes to its end, page by page");
  return removed;
}

std::string all_reads(const Table& table, std::uint64_t from, std::uint64_t to) {
  const NotesPaused paused;  // keeps these reads out of the report's list of lookups
  const auto view = table.view();
  std::set<std::string> keys;
  const auto cursor = view->cursor(Family::write);
  for (cursor->seek(""); cursor->is_valid(); cursor->next())
    keys.insert(decoded(patina::mvcc::decode_version, "encode_version", cursor->key()).key);
  std::string text;
  for (const std::string& key : keys)
    for (std::uint64_t at = from; at <= to; ++at) {
      const auto answer = read(*view, patina::mvcc::Get{key, Timestamp{at}, {}});
      if (answer.value)
        text += key + "@" + std::to_string(at) + " " + short_text(*answer.value) + "\n";
    }
  return text;
}

}  // namespace testkit::mvcc
