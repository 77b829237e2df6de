// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1d: checks that creating a Borrow allocates no memory.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>

#include <patina/owner.hpp>

#include <deque>
#include <utility>
#include <vector>

using namespace testkit;

TEST_CASE("1d.39 borrow allocates nothing, not even for an Owner's first Borrow", "[1d.39]") {
  constexpr std::size_t rounds = 3000;  // the number of rounds that check_no_growth runs
  std::deque<patina::Owner<int>> owners;
  while (owners.size() < rounds) owners.push_back(patina::Owner<int>::make(7));
  std::vector<patina::Borrow<const int>> borrows;
  borrows.reserve(2 * rounds);
  check_no_growth("borrow twice from the next Owner, and keep both Borrows", [&](int i) {
    borrows.emplace_back(owners.at(i).borrow());
    borrows.emplace_back(std::as_const(owners.at(i)).borrow());
  });
}
