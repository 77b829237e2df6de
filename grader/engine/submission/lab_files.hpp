// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Chooses the files of one lab among all that were handed in.
//
// Interface: choose_files(course, lab, judged, recognizer, files). `judged` is the last lab that is
// judged. A RefusedError says why a file that the lab needs can't be taken.
//
// Of the versions of a task's file, work beats the starter, and the right name beats another one.
// Two that differ and rank alike are in `rivals`, and neither is chosen.
// Thread rule: reads only.
#pragma once

#include <grader/engine/submission/recognition.hpp>

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace grader {

class AmbiguousError : public RefusedError {
 public:
  using RefusedError::RefusedError;
};

struct LabFiles {
  std::map<std::string, const HandedFile*> chosen;  // by place
  std::set<std::string> for_linking;                // places, as in Submission
  std::map<std::string, std::string> rivals;        // place -> a sentence that names both
  std::vector<std::pair<std::string, const HandedFile*>> outranked;  // place, and other work
};

LabFiles choose_files(const Course& course, const Lab& lab, const Lab& judged,
                      const Recognizer& recognizer, const std::vector<HandedFile>& files);

}  // namespace grader
