// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a learner hands in for a lab: the files that judge mode would take from this course folder.
//
// Interface: own_work(course, lab) maps each file's path to its exact bytes. It has the lab's files
// that a build reads, and the files of earlier labs that differ from their starters. A missing task
// file is a UsageError. If judge mode would refuse the files, none is filtered out, so that judge
// mode can explain the refusal.
// Thread rule: reads only.
#pragma once

#include <grader/engine/submission/pristine.hpp>

namespace grader {

Texts own_work(const Course& course, const Lab& lab);

}  // namespace grader
