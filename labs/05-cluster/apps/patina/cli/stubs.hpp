// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// With code that is not finished, the program says which task is still to do, and ends.
//
//   complain(code, sentence)     tells the person at the terminal why this program ends
//   mind_stubs()                 from now on an undone task ends the program with exit_undone
// complain() gives the code, so that one can return it.
// Thread rule: any.
#pragma once

#include "options.hpp"

#include <patina/base/hooks.hpp>

#include <cstdio>
#include <cstdlib>
#include <source_location>
#include <string>
#include <string_view>

namespace patina::app {

inline int complain(int code, const std::string& sentence) {
  std::fprintf(stderr, "%s\n", sentence.c_str());
  std::fflush(stderr);
  return code;
}

inline void mind_stubs() {
  base::hooks.not_implemented = [](std::string_view task, std::string_view what,
                                   const std::source_location& where) {
    const std::string place = std::string(where.file_name()) + ":" + std::to_string(where.line());
    std::_Exit(complain(exit_undone, "task " + std::string(task) + " is still to do: " +
                                         std::string(what) + " (" + place + ")"));
  };
}

}  // namespace patina::app
