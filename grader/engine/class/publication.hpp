// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Which rows are published, and which changes are held back (docs/decisions/0061).
//
// Interface: publish(published, judged, agreed) gives the rows to publish now, and the changes.
// `agreed` holds the keys of the rows that may change. REQUIRES: all rows have their decisions.
//
// Invariants: a published grade stays until the teacher agrees to the change. Late work that
// arrives after the first run also needs agreement. A row with a held decision (held_decisions.hpp)
// does not change even if the teacher agrees. Everything else is published at once.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_rows.hpp>

namespace grader {

struct ScoreChange {
  std::string name;
  std::string from;
  std::string to;  // empty if the submission is gone
  std::string why;
  bool is_held = false;
  bool is_late = false;
  std::string outdated = {};  // describes the held decisions that block it (held_decisions.hpp)
};

struct Publication {
  ClassRows rows;
  std::vector<ScoreChange> changes;
};

Publication publish(const ClassRows& published, const ClassRows& judged,
                    const std::set<std::string>& agreed);

}  // namespace grader
