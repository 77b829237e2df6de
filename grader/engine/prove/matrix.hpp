// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Writes the kill matrix, which a run reads to name a known mistake (judge/misconceptions.hpp).
//
// Interface: write_matrix(course, result) writes a line for each mutant into its lab's matrix.
// Invariant: the rows of mutants that were not proved this time stay.
// Thread rule: as the file system.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/prove/prove.hpp>

namespace grader {

void write_matrix(const Course& course, const ProveResult& result);

}  // namespace grader
