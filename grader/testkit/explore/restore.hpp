// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An undo log for memory that is older than the execution, such as globals and what they own. So
// each execution begins in the same state, and nothing is left that points into the arena.
//
// Interface:
//   save(word, bytes, is_atomic)    before the test writes them
//   restore_older_memory()          after the execution
//   keep_blocks_of_older_memory()   before that: what a global points to is no leak
//   note_home_stack()               on the thread that calls explore()
// Plain variables on that thread's stack keep their values, so a test can count in them.
// Thread rule: one thread of the system.
#pragma once

#include "words.hpp"

namespace testkit::explore {

void save(Word& word, ByteMask bytes, bool is_atomic);
void restore_older_memory();
void keep_blocks_of_older_memory();
void note_home_stack();

}  // namespace testkit::explore
