// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Loads and runs a script, for the programs `script` and `step` of lab 03.
// Thread rule: one thread.
#pragma once

#include <iosfwd>
#include <string>

namespace testkit::attack {

struct GivenScript {
  std::string transcript;
  std::string task;
};

// `argument` is the path of a file of at most 1 MiB, or the commands themselves. If `task` is
// empty, the task that the script names is used, or 3e if the script names none. On bad input,
// throws std::invalid_argument with a message for the user.
GivenScript take_script(const std::string& argument, std::string task);

// Prints each command with its effects. If a command makes Raft misbehave (does harm) or break a
// rule, the first such failure is printed below that command. Returns true iff there was none.
bool print_run(const GivenScript& script, std::ostream& out);

}  // namespace testkit::attack
