// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1d: what the operations of an Arena, an Owner and a Borrow cost.
#include <testkit/catch.hpp>
#include <testkit/rule.hpp>
#include <testkit/work.hpp>

#include <patina/arena.hpp>
#include <patina/owner.hpp>

#include <deque>
#include <vector>

using namespace testkit;

TEST_CASE("1d.37 No operation gets slower with more values, free slots or Borrows", "[1d.37]") {
  check_work([](Meter& meter) {
    patina::Arena<int> arena;
    std::vector<patina::Handle<int>> handles;
    meter.each("insert", [&](int i) { handles.push_back(arena.insert(i)); });
    meter.each("get and contains", [&](int i) { arena[handles[i]] = arena.contains(handles[i]); });
    meter.each("size and slots", [&](int) { return arena.size() + arena.slots(); });
    meter.each("move the Arena", [&](int) { arena = patina::Arena<int>(std::move(arena)); });
    meter.all("for_each", [&] { arena.for_each([](auto, int&) {}); });
    meter.each("remove from a full Arena, and insert", [&](int i) {
      arena.remove(handles[i]);
      handles[i] = arena.insert(i);
    });
    meter.each("remove", [&](int i) { arena.remove(handles[i * 7 % meter.size()]); });
    meter.each("get a removed value", [&](int i) { arena.get(handles[i]); });
    meter.each("insert and remove the only value", [&](int i) { arena.remove(arena.insert(i)); });
    meter.each("insert into a free slot", [&](int i) { arena.insert(i); });
    meter.each("emplace", [&](int i) { arena.emplace(i); });
    std::deque<patina::Owner<int>> owners;
    std::deque<patina::Borrow<int>> borrows;
    meter.each("make an Owner", [&](int i) { owners.push_back(patina::Owner<int>::make(i)); });
    meter.each("borrow", [&](int i) { borrows.push_back(owners[i % 2 * i].borrow()); });
    meter.each("use a Borrow", [&](int i) { *borrows[i] = borrows[i].is_alive(); });
    meter.each("drop a Borrow", [&](int) { borrows.pop_front(); });
    meter.each("drop an Owner", [&](int) { owners.pop_front(); });
  });
  if (broken_rules() > 0) return;  // with a slow insert, the next step would take too long
  step_about("own.handle-names-one",
             "insert 66,000 values, remove the last one, and insert another: it gets that slot");
  patina::Arena<int> large;
  std::vector<patina::Handle<int>> handles;
  for (int i = 0; i < 66'000; ++i) handles.push_back(large.insert(i));
  large.remove(handles.back());
  handles.back() = large.insert(65'999);
  CHECK(large.size() == 66'000);
  CHECK(large.slots() == 66'000);
  int intact = 0;
  for (int i = 0; i < 66'000; ++i)
    intact += large.contains(handles[i]) && large[handles[i]] == i ? 1 : 0;
  CHECK(intact == 66'000);
}
