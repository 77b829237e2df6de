// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A mutant schema: one source file that holds many mutants, of which a process runs one.
//
// Interface:
//   fits_schema(original, mutated)   do the two differ only in bodies of functions?
//   schema_of(original, mutants)     the file in which each changed body is an `if` over its forms
//   selecting(number)                the setting of the environment that selects a mutant; without
//                                    it a process runs the original
//
// This is no parser. What it takes for a function by mistake makes a schema that does not compile.
// Thread rule: pure.
#pragma once

#include <map>
#include <string>

namespace grader {

bool fits_schema(const std::string& original, const std::string& mutated);

// `mutants`: the file's text for each number, from 1. REQUIRES: each fits.
std::string schema_of(const std::string& original, const std::map<int, std::string>& mutants);

std::string selecting(int number);

}  // namespace grader
