// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Does an object define something that a second object could not define, too?
//
// Interface: lists_strong_symbol(listing) reads the output of nm. What the files of a joined unit
// define themselves does not count.
// Thread rule: pure.
#pragma once

#include <string>

namespace grader {

bool lists_strong_symbol(const std::string& listing);

}  // namespace grader
