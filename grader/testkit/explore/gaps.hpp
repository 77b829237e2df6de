// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A gap is a reason why an exploration may have missed some schedules, however large its budget.
//
// Interface: a set of gaps has one bit for each Gap.
//   words_of(gaps)             a sentence that explains each gap
//   can_sampling_help(gaps)    true iff a random search might find schedules that were left out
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
  // Random search does not help with this gap or the ones below: it would miss the same schedules
  // as the exhaustive search.
  long_spin,
  accepted_race,
};

std::vector<std::string> words_of(unsigned gaps);
bool can_sampling_help(unsigned gaps);

}  // namespace testkit::explore
