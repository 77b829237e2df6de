// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The kinds of random draws that a walk needs.
// Thread rule: one thread.
#pragma once

#include <patina/base/random.hpp>

#include <bitset>
#include <initializer_list>

namespace testkit::store {

using NodeSet = std::bitset<6>;  // a set of nodes: bit i is the node with the id i

class Dice {
 public:
  explicit Dice(const patina::base::Random& random) : random_(random) {}

  bool percent(std::uint32_t chance);
  std::uint32_t below(std::size_t bound);
  std::uint32_t one_to(std::uint32_t most);
  std::uint32_t one_of(std::initializer_list<std::uint32_t> values);
  std::uint32_t recent_of(
      // Returns an index below `count`, and prefers high indexes. Returns 0 if `count` is 0.
      std::size_t count);
  std::uint32_t member_of(NodeSet nodes);  // REQUIRES: `nodes` is not empty
  // Returns a member of `nodes` other than `node`, or `node` if there is no other.
  std::uint32_t other_member_of(NodeSet nodes, std::uint32_t node);

 private:
  patina::base::Random random_;
};

}  // namespace testkit::store
