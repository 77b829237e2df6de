// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How the rows of 5f read in a report's notes (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/cluster/run_plan.hpp>
#include <testkit/cluster/sql.hpp>
#include <testkit/noted_call.hpp>

#include <vector>

namespace testkit {

inline void write_note(NoteText& text, const std::vector<patina::cluster::Row>& rows) {
  text.words += cluster::text_of(rows);
}

}  // namespace testkit
