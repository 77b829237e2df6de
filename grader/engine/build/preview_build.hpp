// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Builds the program for a preview as fast as possible. A preview is the run of a few tests that
// `watch` does right after a save (docs/decisions/0083-a-preview-comes-first.md).
//
// Interface: build_preview(course, wanted, options, saved, progress) returns the same kind of
// result as build_tests(). `saved` lists the files that have changed. If the program does not
// include a saved file of the task, that file gets a separate syntax check, and any error is
// reported for the tests. REQUIRES: all of `wanted` are of one task.
// keep_only_previewed(short_cuts, unit) limits a unit of tests to those that are previewed.
//
// The build uses the short cuts of short_cuts.hpp, and writes their generated sources to
// build/preview. If a short cut may have caused an error, the build is repeated without short cuts.
// Thread rule: the same as for build_tests().
#pragma once

#include <grader/engine/build/test_programs.hpp>
#include <grader/engine/build/unit.hpp>

#include <filesystem>
#include <vector>

namespace grader {

BuildResult build_preview(const Course& course, const std::vector<WantedTest>& wanted,
                          TestBuild options, const std::vector<std::filesystem::path>& saved,
                          const Progress& progress);
void keep_only_previewed(const ShortCuts& short_cuts, Unit& unit);

}  // namespace grader
