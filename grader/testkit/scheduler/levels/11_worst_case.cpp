// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lost updates at their worst: two threads each add 1 three times, and the counter may end at 2.
#include "../level.hpp"

namespace testkit::scheduler {
namespace {

struct SixLikes {
  atomic<int> likes = 0;

  void thread_a() {
    int first = likes;
    likes = first + 1;
    int second = likes;
    likes = second + 1;
    int third = likes;
    likes = third + 1;
  }
  void thread_b() {
    int first = likes;
    likes = first + 1;
    int second = likes;
    likes = second + 1;
    int third = likes;
    likes = third + 1;
  }

  void check_end() const { check(likes >= 3, "at least half of the likes count"); }
  ValueLabels labels() const { return {label("likes", likes)}; }
};

struct FixedSixLikes : SixLikes {
  void thread_a() {
    likes += 1;
    likes += 1;
    likes += 1;
  }
  void thread_b() {
    likes += 1;
    likes += 1;
    likes += 1;
  }

  void check_end() const { check(likes == 6, "all likes count"); }
};

const bool has_worst_case = add_level<SixLikes, FixedSixLikes>();

}  // namespace
}  // namespace testkit::scheduler
