// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The program of one test, as soon as it can be had (docs/decisions/0083-a-preview-comes-first.md).
//
// Interface: build_preview(course, wanted, options, saved, progress) answers as build_tests() does.
// `saved` are the files that have changed. One of the task's that the program does not include is
// checked by itself, and its error is then the test's.
//
// It takes the short cuts of short_cuts.hpp, whose texts are in build/preview. If one of them may
// be the cause of an error, it builds again without them. Thread rule: as build_tests().
#pragma once

#include <grader/engine/build/test_programs.hpp>

#include <filesystem>
#include <vector>

namespace grader {

BuildResult build_preview(const Course& course, const WantedTest& wanted, TestBuild options,
                          const std::vector<std::filesystem::path>& saved,
                          const Progress& progress);

}  // namespace grader
