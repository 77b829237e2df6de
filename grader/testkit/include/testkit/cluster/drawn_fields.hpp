// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws random requests and answers for the generated tests of 5e.
// Thread rule: one thread for each Dice.
#pragma once

#include <patina/cluster/questions.hpp>
#include <testkit/cluster/drawn.hpp>

#include <cstddef>
#include <string>
#include <tuple>
#include <type_traits>

namespace testkit {

// Gives every field of a request or an answer a random value.
template <class T>
void draw_fields(T& value, Dice& dice, std::size_t items_max) {
  if constexpr (std::is_same_v<T, std::string>) {
    value = draw_key(dice);
  } else if constexpr (requires { fields(value); }) {
    std::apply([&](auto&... each) { (draw_fields(each, dice, items_max), ...); }, fields(value));
  } else if constexpr (requires { value.resize(0); }) {
    value.resize(dice.size(items_max));
    for (auto& each : value) draw_fields(each, dice, 1);
  } else if constexpr (requires { value.reset(); }) {
    if (dice.one_in(2)) draw_fields(*(value = typename T::value_type{}), dice, 3);
  } else if constexpr (std::is_same_v<T, patina::mvcc::Commit::Outcome>) {
    value = T(dice.below(3));
  } else if constexpr (std::is_same_v<T, patina::mvcc::CheckStatus::State>) {
    value = T(dice.below(4));
  } else {
    value = T(sizeof(T) == 1 ? dice.below(2) : draw_number(dice));
  }
}

}  // namespace testkit
