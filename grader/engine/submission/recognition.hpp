// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Works out which file of which task a submitted file is, even if it was renamed or moved.
//
// Interface:
//   Recognizer recognizer(course, judged)   `judged`: the last lab that is judged
//   recognizer.recognize(entry)             the entry as a HandedFile
//   recognizer.starter_at(place)            the starter's text; null if no task has this file
//   recognizer.is_in_way_of_starter(place)  would a file here clash with a starter, because one of
//                                           the two paths is a parent folder of the other?
//
// An exact match of the file name decides first. Otherwise the text decides, because a learner's
// file keeps most lines of its starter, especially the contracts. The last resort is a name that
// looks like a renamed task file. If two labs have a file of the same name, the folder decides,
// then the text, and finally the lab that is being judged wins.
// Thread rule: read-only after construction.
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
  std::string version_of;  // the path of the task file that it matches; empty if none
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
    std::size_t own_lines = 0;  // the number of its lines that no other starter has
  };

  [[nodiscard]] std::vector<double> shares_kept(const std::string& text) const;

  const Course& course_;
  std::vector<Known> starters_;  // the judged lab first, then the earlier ones
  // Maps each line that only one starter has to the index of that starter.
  std::map<std::string, std::size_t> own_lines_;
};

}  // namespace grader
