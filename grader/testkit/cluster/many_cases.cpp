// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/many_cases.hpp>

#include <testkit/notes.hpp>

#include <vector>

namespace testkit::cluster {

void check_many_cases(std::size_t count, const std::function<void(Dice&)>& one_case) {
  const NotesPaused paused;
  const auto play = [&](Dice, const std::vector<testkit::detail::DrawnCall>& calls) {
    for (std::size_t i = 0; i < calls.size(); ++i) {
      if (i > 0 && calls[i].seed == calls[i - 1].seed) continue;
      Dice dice(calls[i].seed, calls[i].rolls);
      one_case(dice);
    }
  };
  testkit::detail::search_sequences(1, count, play, Shrink::numbers);
}

}  // namespace testkit::cluster
