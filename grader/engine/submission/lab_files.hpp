// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Chooses the files of one lab among all that were handed in.
//
// Interface: choose_files(course, lab, judged, recognizer, files). `judged` is the last lab that is
// judged. A RefusedError says why a file that the lab needs can't be taken.
//
// If there are several versions of a task's file, a version that the learner has edited is
// preferred to an unchanged starter. Among those, a file with the correct name is preferred to a
// renamed one. If two different versions are still tied, they are reported in `rivals`, and neither
// is chosen.
// Thread rule: any thread. Files are only read, never written.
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
  std::map<std::string, const HandedFile*> chosen;  // by place: the file's path in the course
  std::set<std::string> for_linking;  // places of files that are used only if linking needs them
  std::map<std::string, std::string> rivals;  // maps a place to a message that names both versions
  // Edited versions that were not chosen because another version was preferred, each with its
  // place.
  std::vector<std::pair<std::string, const HandedFile*>> outranked;
};

LabFiles choose_files(const Course& course, const Lab& lab, const Lab& judged,
                      const Recognizer& recognizer, const std::vector<HandedFile>& files);

}  // namespace grader
