// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Who goes next, and what a step comes to: every choice of an execution is made here.
//
// Interface:
//   search_pick(candidates)      one of the threads in the mask; may say is_pruned instead
//   search_branch(count, about)  0 .. count - 1; 0 is always the plain case: the newest store, no
//                                failure without a reason
//   begin_search(search)         before each execution
//   random_search(seed), pct_search(seed, depth), exhaustive_search(preemptions), guided_search(..)
//
// Thread rule: one thread of the system.
#pragma once

#include <patina/base/random.hpp>

#include "world.hpp"

namespace testkit::explore {

enum class Branch : std::uint8_t { read, place, spurious, wake };

class Search {
 public:
  virtual ~Search() = default;
  virtual void begin() = 0;  // another execution
  virtual int pick(Mask candidates) = 0;
  virtual int branch(int count, Branch about) = 0;
  // After an execution. Returns false iff there is no other one.
  virtual bool advance() { return true; }
};

void use_search(Search* search);
int search_pick(Mask candidates);
int search_branch(int count, Branch about);

inline int lowest(Mask mask) { return __builtin_ctz(mask); }

// Of each set of eight threads: how many they are, and the n-th of them. A loop over the set would
// end at a random turn, which the processor cannot predict.
struct FewThreads {
  std::uint8_t count[256] = {};
  std::uint8_t nth[256][8] = {};
};
inline constexpr FewThreads few_threads = [] {
  FewThreads few;
  for (unsigned mask = 0; mask < 256; ++mask)
    for (unsigned thread = 0; thread < 8; ++thread)
      if ((mask >> thread & 1) != 0)
        few.nth[mask][few.count[mask]++] = static_cast<std::uint8_t>(thread);
  return few;
}();

constexpr int count_of(Mask mask) {
  int count = few_threads.count[mask & 255];
  while ((mask >>= 8) != 0) count += few_threads.count[mask & 255];
  return count;
}
constexpr int nth(Mask mask, int n) {
  int first = 0;
  for (; n >= few_threads.count[mask & 255]; mask >>= 8, first += 8)
    n -= few_threads.count[mask & 255];
  return first + few_threads.nth[mask & 255][n];
}
static_assert(count_of(0x8305) == 5 && nth(0x8305, 1) == 2 && nth(0x8305, 4) == 15);

// A pseudo-random thread of the set, which depends only on the number of the step.
inline int draw_from(Mask mask, std::uint32_t step) {
  const std::uint64_t random = patina::base::splitmix64(step) >> 32;
  return nth(mask, static_cast<int>(random % static_cast<std::uint64_t>(count_of(mask))));
}

// Uniform walks, and walks that rather stay where they are.
class RandomSearch : public Search {
 public:
  explicit RandomSearch(std::uint64_t seed) : random_(seed) {}
  void begin() override;
  int pick(Mask candidates) override;
  int branch(int count, Branch about) override;

 private:
  patina::base::Random random_;
  unsigned stays_of_8_ = 0;
};

// Priorities that change at `depth - 1` moments (Burckhardt et al., ASPLOS 2010).
class PctSearch : public Search {
 public:
  PctSearch(std::uint64_t seed, int depth) : random_(seed), depth_(depth) {}
  void begin() override;
  int pick(Mask candidates) override;
  int branch(int count, Branch about) override;

 private:
  patina::base::Random random_;
  const int depth_;
  std::uint32_t length_ = 16;  // the longest execution so far
  int threads_ = 4;            // the most that one had
  int priority_[threads_max] = {};
  std::uint32_t change_at_[8] = {};
};

// Follows a schedule as far as it goes, then stays with the thread that runs.
class GuidedSearch : public Search {
 public:
  explicit GuidedSearch(Trail trail) : trail_(std::move(trail)) {}
  void begin() override;
  int pick(Mask candidates) override;
  int branch(int count, Branch about) override;
  int diverged_at() const { return diverged_at_; }

 private:
  Trail trail_;
  std::size_t step_ = 0;
  std::size_t branch_ = 0;
  int diverged_at_ = -1;
};

// Depth first. Without a bound on preemptions it passes over what sleep sets show to be a mere
// reordering of independent operations (Godefroid, 1996); with one it visits every schedule within.
class ExhaustiveSearch : public Search {
 public:
  explicit ExhaustiveSearch(int preemptions_max) : preemptions_max_(preemptions_max) {}
  void begin() override;
  int pick(Mask candidates) override;
  int branch(int count, Branch about) override;
  bool advance() override;

 private:
  struct Node {
    Mask todo;    // threads still to be tried; branches: how many there are
    Mask done;    // tried, the chosen one apart
    Mask asleep;  // not to be tried
    std::uint8_t chosen;
    bool is_branch;
    std::uint8_t preemptions;  // before this node
  };
  int pick_anew(Mask candidates);
  int leave_path();
  Mask asleep_after(const Node& node) const;

  const int preemptions_max_;
  PlainVector<Node> path_;
  std::size_t at_ = 0;
  Mask asleep_ = 0;
  int last_ = -1;
  int preemptions_ = 0;
};

}  // namespace testkit::explore
