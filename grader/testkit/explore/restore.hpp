// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An undo log for memory that existed before the execution, such as globals and what they own.
// Undoing the writes makes each execution begin in the same state, and leaves no pointer into the
// arena (the execution's own heap).
//
// Interface:
//   save(word, bytes, is_atomic)    call it before the test writes these bytes
//   restore_older_memory()          call it after the execution
//   keep_blocks_of_older_memory()   call it before the restore, so that a block that a global
//                                   points to does not count as a leak
//   note_home_stack()               records where the stack of explore()'s calling thread is
// Non-atomic variables on that thread's stack are not restored, so a test can use them as counters
// across executions.
// Thread rule: one OS thread.
#pragma once

#include "words.hpp"

namespace testkit::explore {

void save(Word& word, ByteMask bytes, bool is_atomic);
void restore_older_memory();
void keep_blocks_of_older_memory();
void note_home_stack();

}  // namespace testkit::explore
