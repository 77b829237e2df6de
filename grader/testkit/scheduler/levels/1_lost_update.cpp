// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A lost update: both threads read the counter before either writes it.
#include "../level.hpp"

namespace testkit::scheduler {
namespace {

struct LikeCounter {
  atomic<int> likes = 0;

  void thread_a() {
    int seen = likes;
    likes = seen + 1;
  }
  void thread_b() {
    int seen = likes;
    likes = seen + 1;
  }

  void check_end() const { check(likes == 2, "both likes count"); }
  ValueLabels labels() const { return {label("likes", likes)}; }
};

struct FixedLikeCounter : LikeCounter {
  void thread_a() {
    likes += 1;  // one step
  }
  void thread_b() {
    likes += 1;  // one step
  }
};

const bool has_lost_update = add_level<LikeCounter, FixedLikeCounter>();

}  // namespace
}  // namespace testkit::scheduler
