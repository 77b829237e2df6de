// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The state of a generated term: what its people have done, and the folder of results in memory.
//
// Interface:
//   Work     an upload, as its learner knows it. Equal values are the same upload
//   Paper    a sheet, with a record of what people meant by its cells
//   World    the course, the platform and the folder
//   demand(holds, invariant)   throws Broken unless it holds
//
// The oracle reads only the works and the records, and the grader reads only stamps and cells.
// Thread rule: plain values.
#pragma once

#include <grader/engine/class/class_rows.hpp>
#include <grader/engine/class/new_sheets.hpp>

#include <array>

namespace grader::generated {

constexpr std::size_t learner_count = 3;
inline const std::array<std::string, 3> written_names = {"why.md", "how.md", "sketch.png"};

enum class Code { good, weak, does_not_build, breaks_the_grader };
enum class Source { numbered, unnumbered, plain_folder };

struct Work {
  std::size_t learner = 0;
  int number = 0;  // the platform's; 0 if there is none
  bool is_late = false;
  bool is_draft = false;
  bool is_stand_in = false;
  Code code = Code::good;
  std::array<int, 3> written = {};  // the version of each of written_names

  friend auto operator<=>(const Work&, const Work&) = default;
};

using Works = std::map<std::size_t, Work>;  // a download, by learner

constexpr int accept_word = 1;
constexpr int ignore_word = 2;

struct Meant {
  int value = 0;  // hundredths of a point, a percentage, a word, or the number of a remark
  bool is_percentage = false;
  int max = 0;  // in the heading that the person saw

  friend auto operator<=>(const Meant&, const Meant&) = default;
};

struct Paper {
  Sheet sheet;
  std::map<std::pair<Work, std::string>, Meant> meant = {};  // by upload and column
};

struct World {
  Source source = Source::numbered;

  // The course.
  int test_points = 30;
  int lost_by_regrade = 0;
  std::map<std::string, int> parts = {{"why.md", 10}, {"how.md", 10}};

  // The platform.
  std::array<Learner, learner_count> learners;
  Works latest;
  int last_number = 97;
  std::array<std::string, learner_count> gradebook;

  // The folder of results.
  std::map<std::string, Work> stored;  // by stamp
  Learners known;
  std::map<std::string, Paper> papers;  // by name
  SheetNames taken;
  ClassLog log;

  // What people remember.
  std::vector<Works> downloads;
  std::map<std::string, Paper> copies;
  std::array<std::set<int>, learner_count> logged;  // since the log was last deleted
  std::map<std::size_t, std::string> exported;      // by the last run

  [[nodiscard]] int max() const {
    int sum = test_points;
    for (const auto& [file, points] : parts) sum += points;
    return sum;
  }

  // Returns 0 for a column without points, or for a part that is gone.
  [[nodiscard]] int max_of(const std::string& column) const {
    if (column == "score") return max();
    return parts.contains(column) ? parts.at(column) : 0;
  }

  // In hundredths.
  [[nodiscard]] int tested(const Work& work) const {
    if (work.code == Code::does_not_build) return 0;
    return (test_points - lost_by_regrade) * 100 - (work.code == Code::weak ? 733 : 0);
  }

  [[nodiscard]] std::vector<Work> works_of(std::size_t learner) const {
    std::set<Work> works;
    for (const auto& [stamp, work] : stored)
      if (work.learner == learner) works.insert(work);
    return {works.begin(), works.end()};
  }
};

struct Broken {
  std::string invariant;
};

inline void demand(bool holds, const char* invariant) {
  if (!holds) throw Broken{invariant};
}

}  // namespace grader::generated
