// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Does a handout show what it must not?
//
// Interface:
//   Secrets secrets(course, plan)    what is kept back: the code of blank regions, the tags
//                                    of hidden tests, the path of the course's folder, and the
//                                    files of teacher/ that no assignment hands out
//   secrets.leaks_in(path, text)     a sentence for each place that shows some of it
//
// Code leaks where a few lines of it stand in a row, whatever their indentation: fewer are often
// common to honest code. Comments and braces do not count as lines.
// Thread rule: read only after construction.
#pragma once

#include <grader/engine/handout/contents.hpp>

#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace grader {

class Secrets {
 public:
  Secrets(const Course& course, const HandoutPlan& plan);

  std::vector<std::string> leaks_in(const std::string& path, std::string_view text) const;

 private:
  void allow_code_of(const Course& course, const Task& task);
  void add_teachers_files(const Course& course, const HandoutPlan& plan);
  std::string teachers_file_in(const std::string& path, std::string_view text) const;
  void add_code(const std::vector<std::string>& lines, const std::string& origin);

  std::unordered_map<std::string, std::string> code_;  // lines in a row: where they come from
  std::set<std::string> hidden_;                       // tests
  std::vector<std::string> folders_;                   // the course's own, in each spelling
  std::map<std::string, std::string> teachers_texts_;     // whole: which file has it
  std::map<std::string, std::string> teachers_passages_;  // lines in a row: likewise
  std::set<std::string> edited_;  // by the teacher. The others may be quoted in teacher/
};

}  // namespace grader
