// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A mutant schema is one source file that contains many mutants. Each process selects one of them
// at run time, so they all share one compilation.
//
// Interface:
//   fits_schema(original, mutated)   do the two texts differ only inside function bodies?
//   schema_of(original, mutants)     the file, with an `if` over the versions of each changed body
//   selecting(number)                the environment setting that selects a mutant; without it, the
//                                    process runs the original
//
// This is not a real parser. If it mistakes something for a function, the schema does not compile.
// Thread rule: pure.
#pragma once

#include <map>
#include <string>

namespace grader {

bool fits_schema(const std::string& original, const std::string& mutated);

// `mutants` maps a number, from 1 up, to the mutated text. REQUIRES: each passes fits_schema().
std::string schema_of(const std::string& original, const std::map<int, std::string>& mutants);

std::string selecting(int number);

}  // namespace grader
