// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The gate once more, behind the compiler: which functions does the learner's code define, and
// which of the system's does it call?
//
// The first gate reads tokens, and a macro can put a name together that stands nowhere. Whatever
// the code says, the linker finds a function by its name, and that name stands in the object file.
//
// Interface:
//   foreign_symbols(listing, permits)    those in the output of `nm -l`, with the rule that each
//                                        breaks; not of the rules that the lab permits
//   refuse_symbols(course, program)      REFUSED for the tests of a program that has one; it is
//                                        then not run
//
// The labs' code is headers, so it lies in the tests' own objects: what the tests define themselves
// passes, and a test of the grader sees to it.
// Thread rule: as the file system.
#pragma once

#include <grader/engine/build/program.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace grader {

struct ForeignSymbol {
  std::string rule;  // a sentence of the gate's: "foreign-symbol", "system-call", "file-call"
  std::string name;  // as the linker knows it
  std::string file;  // empty if unknown
  unsigned line = 0;
};

std::vector<ForeignSymbol> foreign_symbols(std::string_view listing,
                                           const std::vector<std::string>& permits = {});
// The testkit's parts for labs 04 and 05 are compiled with the learner's code, and define names of
// the testkit. Such a name passes if it replaces nothing: the program has no other definition.
void excuse_given_symbols(std::vector<ForeignSymbol>& found, std::string_view whole_listing);
// `has_own_base`: the learner's files of other tasks are compiled into given code, which then must
// make no refused system call either.
void refuse_symbols(const Course& course, Program& program, bool has_own_base = false);

}  // namespace grader
