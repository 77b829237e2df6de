// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a learner hands in for a lab: the files that judge mode would take from this course folder.
//
// Interface: own_work(course, lab) gives them by their places, byte for byte: the lab's files that
// a build reads, and of earlier labs those that are not starters. A task's file that is gone is a
// UsageError. If judge mode would refuse the files, they are all there, so that it can say why.
// Thread rule: reads only.
#pragma once

#include <grader/engine/submission/pristine.hpp>

namespace grader {

Texts own_work(const Course& course, const Lab& lab);

}  // namespace grader
