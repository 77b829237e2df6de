// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A data race: `last = last + 1` is not atomic, so two threads may write the same row of `score`.
#include "../level.hpp"

namespace testkit::scheduler {
namespace {

struct ScoreTable {
  atomic<int> last = 0;
  std::array<plain<int>, 3> score;

  void thread_a() {
    int row = (last = last + 1);
    score[row] = 70;
  }
  void thread_b() {
    int row = (last = last + 1);
    score[row] = 95;
  }

  ValueLabels labels() const {
    return {label("last", last), label("score[1]", score[1]), label("score[2]", score[2])};
  }
};

struct FixedScoreTable : ScoreTable {
  void thread_a() {
    int row = ++last;
    score[row] = 70;
  }
  void thread_b() {
    int row = ++last;
    score[row] = 95;
  }
};

const bool has_data_race = add_level<ScoreTable, FixedScoreTable>();

}  // namespace
}  // namespace testkit::scheduler
