// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Works out what cannot be seen from a single file name, but only from a whole export of
// submissions: the encoding of the names, whether they are Canvas' names, and the results folder.
//
// Interface:
//   decode_names(submissions, encoding, source)
//       converts the learners' names to UTF-8. Throws a UsageError if a name is neither in UTF-8
//       nor in `encoding`, because a row's key may depend on the name
//   require_separate_learners(lab, submissions)
//       throws UsageError if names like a_1_2_b were probably misread as Canvas names, so that
//       several learners were merged into one user
//   results_beside(source, what)
//       the default results folder: "handed-in.zip" and "03" give "handed-in-03"
//   results_of_assignment(source, what, ..)
//       the results folder of an earlier download of the same class, if there is one, and
//       otherwise results_beside()
//
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/class/handed_in.hpp>

namespace grader {

void decode_names(std::vector<HandedIn>& submissions, const std::string& encoding,
                  const std::string& source);
void require_separate_learners(const Lab& lab, const std::vector<HandedIn>& submissions);
std::filesystem::path results_beside(std::filesystem::path source, const std::string& what);
std::filesystem::path results_of_assignment(const std::filesystem::path& source,
                                            const std::string& what, const Lab& lab,
                                            const std::vector<HandedIn>& submissions);

}  // namespace grader
