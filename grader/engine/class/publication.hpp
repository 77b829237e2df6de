// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Decides which rows of a class's results are published, and which changes of a grade wait for the
// teacher's consent (docs/decisions/0061).
//
// Interface: publish(published, judged, agreed) gives the rows to publish now, and the changes.
// `agreed` holds the keys of the rows whose change the teacher has agreed to. REQUIRES: the
// teacher's decisions have been applied to all rows.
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
  // Describes the outdated decisions that block this change, if any (held_decisions.hpp).
  std::string outdated = {};
};

struct Publication {
  ClassRows rows;
  std::vector<ScoreChange> changes;
};

Publication publish(const ClassRows& published, const ClassRows& judged,
                    const std::set<std::string>& agreed);

}  // namespace grader
