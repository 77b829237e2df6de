// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4b: work that is bounded, values around the limit, and a disk that fails.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/counting_view.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/scan.hpp>

#include <cstdint>
#include <string>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::CountingView;
using testkit::mvcc::Table;

namespace {

std::string name(int number) { return "key" + std::to_string(1000 + number); }

Scan scan_at(std::uint64_t at, bool is_backward) {
  Scan scan;
  scan.at = Timestamp{at};
  scan.is_backward = is_backward;
  scan.limit = 1000;
  return scan;
}

}  // namespace

TEST_CASE("4b.h04 A scan over many keys takes a few moves for each", "[4b.h04]") {
  step("write 200 keys, each with 3 versions; one has 3000 more");
  Table table;
  for (int i = 0; i < 200; ++i)
    table.add(name(i) + " put 2@4 x; " + name(i) + " put 10@14 y; " + name(i) + " put 20@24 z");
  for (int i = 10; i < 3000; ++i)
    table.add(name(77) + " put " + std::to_string(4 * i) + "@" + std::to_string(4 * i + 2) + " v");
  const auto view = table.view();
  for (const bool is_backward : {false, true})
    for (const std::uint64_t at : {4, 14, 30, 20000}) {
      step("scan at " + std::to_string(at) + (is_backward ? ", backwards" : ""));
      const CountingView counted(*view);
      CHECK_ABOUT("mvcc.scan", read(counted, scan_at(at, is_backward)).rows.size() == 200);
      CHECK(counted.moves() <= 3000);
    }
}

TEST_CASE("4b.h05 A page out of the middle costs what its rows cost", "[4b.h05]") {
  step("write 500 keys, some of them locked");
  Table table;
  for (int i = 0; i < 500; ++i) table.add(name(i) + " put 2@4 x");
  for (int i = 0; i < 500; i += 5) table.add(name(i) + " lock put 6 y");
  const auto view = table.view();
  for (const std::uint64_t limit : {1, 10, 30})
    for (const bool is_backward : {false, true}) {
      step("read " + std::to_string(limit) + " keys" + (is_backward ? ", backwards" : ""));
      Scan scan = scan_at(10, is_backward);
      scan.begin = name(100);
      scan.end = name(400);
      scan.limit = limit;
      const CountingView counted(*view);
      const Scan::Answer answer = read(counted, scan);
      CHECK_ABOUT("mvcc.scan", answer.rows.size() == limit);
      CHECK_ABOUT("mvcc.scan", answer.has_more);
      CHECK(counted.moves() <= static_cast<int>(15 * limit) + 20);
    }
  step("read a key behind which many others stand");
  const CountingView counted(*view);
  CHECK_ABOUT("mvcc.snapshot-read",
              read(counted, Get{name(3) + "x", Timestamp{10}, {}}) == Get::Answer{});
  CHECK(counted.moves() <= 10);
}

TEST_CASE("4b.h06 Long and short values of one key are told apart at every moment", "[4b.h06]") {
  Table table;
  const std::size_t sizes[] = {255, 256, 1, 257, 0, 1000, 254, 100000};
  step("write values of 8 sizes, one after the other");
  std::uint64_t start = 2;
  for (const std::size_t size : sizes) {
    const std::string moments = std::to_string(start) + "@" + std::to_string(start + 2);
    table.add("a put " + moments + " x*" + std::to_string(size));
    table.add("b put " + moments + " y*" + std::to_string(size + 1));
    start += 4;
  }
  start = 2;
  for (const std::size_t size : sizes) {
    step("read at " + std::to_string(start + 3));
    const Timestamp at{start + 3};
    CHECK(read(*table.view(), Get{"a", at, {}}).value == std::string(size, 'x'));
    CHECK(read(*table.view(), Get{"b", at, {}}).value == std::string(size + 1, 'y'));
    start += 4;
  }
}

TEST_CASE("4b.h07 A scan of many rows comes to its end wherever the disk fails", "[4b.h07]") {
  Table table("c lock put 6 z*300; k lock erase 6");
  for (const char key : {'a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'})
    table.add(std::string(1, key) + " put 2@4 x*300; " + std::string(1, key) + " rollback 10");
  const auto view = table.view();
  for (int good_moves = 0; good_moves < 90; ++good_moves) {
    step("the disk fails after " + std::to_string(good_moves) + " moves");
    for (const bool is_backward : {false, true}) {
      const CountingView failing(*view, good_moves);
      const std::size_t rows = read(failing, scan_at(20, is_backward)).rows.size();
      CHECK((failing.failure() || rows == 9));
    }
  }
}
