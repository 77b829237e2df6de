// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The two bugs that a Box does not prevent, caught here by references that are checked at run time.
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
