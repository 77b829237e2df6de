// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A short random scenario for check_cases: a random initial state, and then a few operations.
//
// Interface:
//   play_turns<Model>(dice, {&Model::read, &Model::write}, 6)
//       makes a Model(dice), and calls up to six operations on it, each followed by compare(),
//       and then finish()
//
// It suits a model that soon reaches a final state, as a transaction does. The long runs of
// check_sequences would spend most of their calls after that point.
// Thread rule: one thread.
#pragma once

#include <testkit/check.hpp>
#include <testkit/sequences.hpp>

#include <cstddef>
#include <vector>

namespace testkit::mvcc {

template <class Model>
void play_turns(Dice& dice, const std::vector<void (Model::*)(Dice&)>& operations,
                std::size_t turns) {
  // The operations are drawn first, and the choice 0 means "skip this turn". Shrinking lowers the
  // first numbers first, so it begins by leaving out operations.
  std::vector<std::size_t> chosen(turns);
  for (std::size_t& choice : chosen) choice = dice.below(operations.size() + 1);
  Model model(dice);
  Dice seeds(dice.next());
  for (const std::size_t choice : chosen) {
    Dice arguments(seeds.next());
    if (choice == 0) continue;
    (model.*operations[choice - 1])(arguments);
    model.compare();
    if (broken_rules() > 0) return;
  }
  Dice arguments(seeds.next());
  model.finish(arguments);
}

}  // namespace testkit::mvcc
