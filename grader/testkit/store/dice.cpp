// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "dice.hpp"

#include <algorithm>

namespace testkit::store {

bool Dice::percent(std::uint32_t chance) { return chance > 0 && below(100) < chance; }

std::uint32_t Dice::below(std::size_t bound) {
  return static_cast<std::uint32_t>(random_.below(bound));
}

std::uint32_t Dice::one_to(std::uint32_t most) { return 1 + below(most); }

std::uint32_t Dice::one_of(std::initializer_list<std::uint32_t> values) {
  return values.begin()[below(values.size())];
}

std::uint32_t Dice::recent_of(std::size_t count) {
  if (count == 0) return 0;
  const std::size_t reach = std::min(count, std::size_t{8} << below(7));
  return static_cast<std::uint32_t>(count) - 1 - below(reach);
}

std::uint32_t Dice::member_of(NodeSet nodes) {
  for (;;)
    if (const std::uint32_t node = below(nodes.size()); nodes[node]) return node;
}

std::uint32_t Dice::other_member_of(NodeSet nodes, std::uint32_t node) {
  nodes.reset(node);
  return nodes.any() ? member_of(nodes) : node;
}

}  // namespace testkit::store
