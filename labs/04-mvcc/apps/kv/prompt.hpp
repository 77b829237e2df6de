// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A prompt on the keys and values of one file, or a script that is played on them.
//
// Interface:
//   run_prompt(options)     until `quit` or the end of the input. Returns the program's exit code:
//                           0; 1: a line of a script was not done; 2: the file can't be opened
//
// A script stops if a line inside a transaction fails, and that transaction changes nothing.
// Without a file everything stands in memory and is gone at the end. Time begins at 0 there and
// passes only while somebody waits, so the same script prints the same. With a file time is the
// time of day. Lab 05's program has this prompt too, on the file of one node. Thread rule: one
// thread.
#pragma once

#include <string>

namespace kv {

struct PromptOptions {
  std::string file;           // empty: in memory
  std::string script;         // empty: standard input
  bool is_read_only = false;  // others count on the file as it is
};

int run_prompt(const PromptOptions& options);

}  // namespace kv
