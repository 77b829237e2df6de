// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What decisions.csv has held, so that --merge can tell a second grader's entries from those that
// were in the copy already (docs/decisions/0061).
//
// A new *state* begins whenever a decision is changed or removed, or a maximum changes. Each state
// has an *origin* such as "essay#3fa2c1", which the file carries in a column, and so each copy.
//
// Interface:
//   begin(assignment, backups)   the first state; it holds all that an older grader has backed up
//   begin_state(table)           of decision_table(), as is the next one
//   note(table)                  these cells belong to the current state
//   state_of(origins)            the earliest of them; the first state if one is unknown
//   had(subject, heading, text, state)   was this cell in the file, in that state or a later one?
//   require_own(origins, file)   a UsageError if one of them names another assignment
//
// REQUIRES: begin() comes before all else, unless `origins` has some.
// Thread rule: one thread.
#pragma once

#include <grader/engine/class/csv.hpp>

#include <map>
#include <set>

namespace grader {

struct DecisionHistory {
  std::vector<std::string> origins;                  // by state
  std::map<std::string, std::size_t> last_seen;      // the state, by cell
  std::map<std::string, std::size_t> maximum_since;  // the state, by the learner's key

  void begin(const std::string& assignment, const std::filesystem::path& backups);
  void begin_state(const CsvTable& table);
  void note(const CsvTable& table);
  [[nodiscard]] std::size_t state_of(const std::set<std::string>& found) const;
  // The subject is a learner's cell in the column `key`, or the id of a dropped test.
  [[nodiscard]] bool had(const std::string& subject, const std::string& heading,
                         const std::string& text, std::size_t state) const;
  void require_own(const std::set<std::string>& found, const std::filesystem::path& file) const;
};

}  // namespace grader
