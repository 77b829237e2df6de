// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Why an exploration can't claim to have seen everything, however long it runs.
//
// Interface: a set of gaps has one bit for each Gap.
//   words_of(gaps)             a sentence for each
//   can_sampling_help(gaps)    may a random search reach what was left out?
// Thread rule: pure functions.
#pragma once

#include <string>
#include <vector>

namespace testkit::explore {

enum class Gap {
  busy_loop,
  long_execution,
  nondeterminism,
  foreign_write,
  system_call,
  long_computation,
  long_spin,  // from here on, no search sees more than the exhaustive one
  accepted_race,
};

std::vector<std::string> words_of(unsigned gaps);
bool can_sampling_help(unsigned gaps);

}  // namespace testkit::explore
