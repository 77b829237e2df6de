// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Two programs with bugs that a Box does not prevent: a reference that outlives its object, and a
// write to a vector while it is being read. Here, checks at run time catch both bugs.
#include "cat.hpp"
#include "programs.hpp"

#include <patina/owner.hpp>
#include <patina/ref_cell.hpp>

#include <iostream>
#include <vector>

namespace checked {

using patina::Owner;
using patina::RefCell;

void borrow() {
  auto cat = Owner<Cat>::make("Tom");
  auto pet = cat.borrow();
  cat.reset();
  auto kitten = Owner<Cat>::make("Kit");
  pet->meow();
}

void ref_cell() {
  RefCell<std::vector<int>> ages(std::vector{3});
  auto reader = ages.borrow();
  const int& first = reader->front();
  auto writer = ages.borrow_mut();
  writer->push_back(5);
  std::cout << first << "\n";
}

}  // namespace checked
