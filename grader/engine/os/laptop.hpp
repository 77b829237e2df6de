// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// On a Mac or on Windows, ./grade runs the grader in a container, where the course is mounted at
// other paths than on the user's laptop (docs/containers.md). This file converts those paths.
//
// Interface:
//   laptop_root()           the course's folder on the laptop; empty outside ./grade's container
//   print_laptop_paths()    from now on, stdout and stderr show the laptop's paths
//
// Only printed text is converted. So commands need not know where they run, and the files that they
// write do not depend on the laptop. A path that exists only in the volume is printed unchanged.
// Thread rule: call print_laptop_paths() before any thread starts.
#pragma once

#include <string>

namespace grader::os {

std::string laptop_root();
void print_laptop_paths();

}  // namespace grader::os
