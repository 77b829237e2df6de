// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The hints of a lab, from its hints.md: three rungs a task, a nudge, where to look, how to do it.
//
//     ## 1a
//     ### 1. Nudge
//     Say aloud who destroys the value...
//
// Interface: read_hints(root, lab) gives each task's rungs in order; a task without any is absent.
// Thread rule: pure, but for reading the file.
#pragma once

#include <grader/course/manifest.hpp>

#include <map>
#include <string>
#include <vector>

namespace grader {

inline constexpr int rungs_of_a_task = 3;

// A part of a rung, from one mark to the next (hint_steps.hpp).
struct HintPassage {
  std::vector<std::string> steps;  // The text before the first mark has none.
  std::string text;
};

struct Rung {
  int number = 0;
  std::string title;
  std::string text;  // all of it, without marks and without blank lines around it
  std::vector<HintPassage> passages;
};

std::map<std::string, std::vector<Rung>> read_hints(const std::filesystem::path& root,
                                                    const Lab& lab);
std::string text_of_passages(const std::vector<HintPassage>& passages);

}  // namespace grader
