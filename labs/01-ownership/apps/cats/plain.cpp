// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Programs in plain C++. Where a program has undefined behaviour, the slides show what happens with
// glibc.
#include "cat.hpp"
#include "programs.hpp"

#include <iostream>
#include <memory>
#include <utility>
#include <vector>

namespace plain {

struct Basket {
  Cat* cat;
  ~Basket() { delete cat; }
};

void local() {
  Cat tom("Tom");
  { Cat kit("Kit"); }
  tom.meow();
}

void leak() {
  Cat* cat = new Cat("Tom");
  if (cat->is_asleep()) return;
  cat->meow();
  delete cat;
}

void double_free() {
  Cat* mine = new Cat("Tom");
  Cat* yours = mine;
  delete mine;
  delete yours;
}

void dangling() {
  Cat* cat = new Cat("Tom");
  const Cat& pet = *cat;
  delete cat;
  Cat* kitten = new Cat("Kit");
  pet.meow();
  delete kitten;
}

void basket() {
  Basket basket{new Cat("Tom")};
  if (basket.cat->is_asleep()) return;
  basket.cat->meow();
}

void two_baskets() {
  Basket mine{new Cat("Tom")};
  Basket yours = mine;
  yours.cat->meow();
}

void unique() {
  auto mine = std::make_unique<Cat>("Tom");
  auto yours = std::move(mine);
  yours->meow();
}

// NOLINTBEGIN(bugprone-use-after-move): this is the bug that the program shows.
void unique_moved() {
  auto mine = std::make_unique<Cat>("Tom");
  auto yours = std::move(mine);
  mine->meow();
}
// NOLINTEND(bugprone-use-after-move)

void aliasing() {
  std::vector<int> ages = {3};
  const int& first = ages[0];
  ages.push_back(5);
  std::cout << first << "\n";
}

}  // namespace plain
