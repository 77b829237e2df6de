// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Turns one learner's uploads into a submission.
//
// Interface:
//   take_in_stored(course, tests, assignment, upload, folder)
//       builds a submission from the upload that is stored in `folder`. `assignment` may be null.
//       If the assignment asks for a written answer, text typed into the platform's editor counts
//       as an answer too, and `tests` may be empty
//   store_copies(files, folder)
//       saves the files of a written answer in `folder`, and clears their `bytes`
//
// A problem with one submission is reported in that learner's row, and does not stop the others.
// Thread rule: no lock is taken, so two calls at the same time must not write the same files.
#pragma once

#include <grader/engine/class/upload_store.hpp>
#include <grader/engine/submission/submission.hpp>

namespace grader {

Submission take_in_stored(const Course& course, const std::vector<const Test*>& tests,
                          const Assignment* assignment, const StoredUpload& upload,
                          const std::filesystem::path& folder);
void store_copies(std::vector<WrittenFile>& files, const std::filesystem::path& folder);

}  // namespace grader
