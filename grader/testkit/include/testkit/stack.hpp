// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Where the program is, as addresses within its file; the grader knows their lines
// (grader/engine/run/callers.hpp).
//
// Interface:
//   addresses_here()     of the callers of this function, innermost first, as text: "1a2b 3c4d"
//   answer_signals()     from now on a crash is preceded by a record "stack", and so is the end
//                        that the supervisor announces by a signal. At the time limit it asks for
//                        samples of the stack first. Without a supervisor nothing changes
//   die_in_silence()     for a forked child whose death is what a test asks for
//   note_throw(exception)   remembers the callers of one of the last few exceptions (runner.hpp)
//   tell_throw()         in a catch block: sends them as a record "stack", if they are still known
//
// A signal that a sanitizer has taken stays with it. What runs in a handler allocates nothing.
// Thread rule: addresses_here(), note_throw() and tell_throw() from any thread; the others from the
// thread that runs the tests.
#pragma once

#include <string>

namespace testkit {

std::string addresses_here();
void answer_signals();
void die_in_silence();
void note_throw(const void* exception);
void tell_throw();
void tell_plugin_frames();  // from now on, stacks also have the frames of the program's plugin

}  // namespace testkit
