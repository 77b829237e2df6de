// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The programs of plain.cpp, with your Box in place of new and delete.
#include "cat.hpp"
#include "programs.hpp"

#include <patina/box.hpp>

#include <utility>

namespace with_box {

using patina::Box;

// Takes ownership of the Box, and lets it go out of scope.
void drop(Box<Cat> /*box*/) {}

void leak() {
  auto cat = Box<Cat>::make("Tom");
  if (cat->is_asleep()) return;
  cat->meow();
}

void double_free() {
  auto mine = Box<Cat>::make("Tom");
  auto yours = std::move(mine);
}

// NOLINTBEGIN(bugprone-use-after-move): this is the bug that the program shows.
void moved() {
  auto mine = Box<Cat>::make("Tom");
  auto yours = std::move(mine);
  mine->meow();
}
// NOLINTEND(bugprone-use-after-move)

void dangling() {
  auto cat = Box<Cat>::make("Tom");
  const Cat& pet = *cat;
  drop(std::move(cat));
  auto kitten = Box<Cat>::make("Kit");
  pet.meow();
}

}  // namespace with_box
