// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Measures which operations a generated test performs in which kinds of state.
//
// Interface:
//   const Reach reach("2c", {"send", "recv"}, {{"send", "no sender"}});
//       the arguments are a name that begins with the task's id, the list of all operations, and
//       the pairs of an operation and a kind of state that cannot occur
//   Kinds kinds() const { return {{"full", size == capacity}, {"no sender", senders == 0}}; }
//       in the model: lists all kinds of state, and whether each holds now. Several may be true
//   reach.count("send", model);    call it just before the operation, with the model or its Kinds
//
// A Reach never changes a verdict. It does nothing, and does not call kinds(), unless the
// environment variable PATINA_REACH names a file. Then it appends tab-separated lines to that file:
// name, operation, kind, and "legal", "illegal" or "reached". grader/tests/support/reach.py reads
// them.
// Thread rule: count() may be called from any thread and from a forked child.
#pragma once

#include <string_view>
#include <utility>
#include <vector>

namespace testkit {

using Kinds = std::vector<std::pair<std::string_view, bool>>;

class Reach {
 public:
  // Pairs of an operation and a kind of state. Either of the two may be "*", which matches all.
  using Pairs = std::vector<std::pair<std::string_view, std::string_view>>;

  Reach(std::string_view name, std::vector<std::string_view> operations, Pairs illegal = {});

  void count(std::string_view operation, const Kinds& kinds) const;

  template <class Model>
  void count(std::string_view operation, const Model& model) const {
    if (is_measured()) count(operation, model.kinds());
  }

 private:
  static bool is_measured();
  bool is_illegal(std::string_view operation, std::string_view kind) const;

  std::string_view name_;
  std::vector<std::string_view> operations_;
  Pairs illegal_;
};

}  // namespace testkit
