// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "gaps.hpp"

#include <iterator>

namespace testkit::explore {

std::vector<std::string> words_of(unsigned gaps) {
  static constexpr const char* words[] = {
      "a loop that changes something in each round was tried with a few rounds and with all",
      "an execution was so long that chance chose its last steps",
      "the test did not do the same again after the same choices",
      "an atomic was changed by code that is not instrumented, or with another size",
      "the test made a system call whose effect on other threads is unknown",
      "a thread computed for long without synchronizing, and was interrupted for another one",
      "a loop was cut off after Options::spins_max steps, though it might have given up later",
      "torn values and lost updates at an accepted race were not tried"};
  std::vector<std::string> found;
  for (std::size_t i = 0; i < std::size(words); ++i)
    if ((gaps >> i & 1) != 0) found.emplace_back(words[i]);
  return found;
}

bool can_sampling_help(unsigned gaps) {
  return gaps % (1U << static_cast<unsigned>(Gap::long_spin)) != 0;
}

}  // namespace testkit::explore
