// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The ABA problem: a compare-and-swap succeeds because a node has left the stack and come back.
#include "../level.hpp"

namespace testkit::scheduler {
namespace {

// Nodes are numbers, and 0 is null. Only thread B pushes, so only B can refill an empty stack.
struct NodeStack {
  atomic<int> top = 1;
  std::array<atomic<int>, 4> next = {0, 2, 0, 0};
  plain<int> kept = 0;

  void thread_a() {
    if (int node = top) {
      int below = next[node];
      cas(top, node, below);
    }
  }
  void thread_b() {
    int first = top.exchange(0);
    int second = next[first];
    next[first] = 0;
    kept = second;
    top = first;
  }

  void check_end() const { check(top == 0 || top != kept, "a node that B keeps is off the stack"); }
  ValueLabels labels() const {
    return {label("top", top), label("next[1]", next[1]), label("next[2]", next[2]),
            label("kept", kept)};
  }
};

struct FixedNodeStack : NodeStack {
  void thread_b() {
    int first = top.exchange(0);
    int second = next[first];
    kept = second;
    top = 3;  // a new node
  }

  ValueLabels labels() const {
    return {label("top", top), label("next[1]", next[1]), label("next[2]", next[2]),
            label("next[3]", next[3]), label("kept", kept)};
  }
};

const bool has_aba = add_level<NodeStack, FixedNodeStack>();

}  // namespace
}  // namespace testkit::scheduler
