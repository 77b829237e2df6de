// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Which of the tasks' files a handed-in file is a version of.
//
// Interface:
//   Recognizer recognizer(course, judged)   `judged`: the last lab that is judged
//   recognizer.recognize(entry)             the entry as a HandedFile
//   recognizer.starter_at(place)            its text; null if no task has this file
//   recognizer.is_in_way_of_starter(place)  is it a starter's folder, or a starter one of its?
//
// The name decides if it is exactly that of a task's file. Otherwise the text does: a learner's
// file keeps most lines of its starter, the contracts above all. Last comes a name that looks
// renamed. Where two labs have a file of one name, the folder decides, then the text, then the lab
// that is judged.
// Thread rule: read only after it is made.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/submission/archive.hpp>
#include <grader/engine/submission/file_name.hpp>
#include <grader/engine/submission/location.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace grader {

struct HandedFile {
  Entry entry;  // its text has gone through as_source()
  Location location;
  FileName name;
  std::string version_of;  // the place of a task's file; empty if it is like none
  bool has_its_name = false;
};

class Recognizer {
 public:
  Recognizer(const Course& course, const Lab& judged);

  [[nodiscard]] HandedFile recognize(Entry entry) const;
  [[nodiscard]] const std::string* starter_at(const std::string& place) const;
  [[nodiscard]] bool is_in_way_of_starter(const std::string& place) const;

 private:
  struct Known {
    const Lab* lab;
    std::string place;
    FileName name;
    std::string text;
    std::size_t own_lines = 0;  // that no other starter has
  };

  [[nodiscard]] std::vector<double> shares_kept(const std::string& text) const;

  const Course& course_;
  std::vector<Known> starters_;                   // the judged lab first, then the earlier ones
  std::map<std::string, std::size_t> own_lines_;  // with the index of the starter that has it
};

}  // namespace grader
