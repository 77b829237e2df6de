// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Collects the files that a learner hands in for a lab. These are the files that judge mode would
// take if it were given this whole course folder.
//
// Interface: own_work(course, lab) maps each file's path to its exact bytes. The result has the
// lab's files that a build reads, and the files of earlier labs that differ from their starters. A
// missing task file is a UsageError. If judge mode would refuse the submission, all files that a
// build reads are returned, so that judge mode sees the problem and can explain it.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/engine/submission/pristine.hpp>

namespace grader {

Texts own_work(const Course& course, const Lab& lab);

}  // namespace grader
