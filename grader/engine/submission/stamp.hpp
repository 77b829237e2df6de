// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A stamp is a file that `submit` packs with the work. It records the version of Patina, and a
// digest of each task's public tests (docs/decisions/0061), in lines like "version 0.6.0" and
// "tests 1a 3f0c...". Since 0.7.0, further lines list the parts of each digest, and the assigned
// tasks:
//
//   code 1a 77be...           a digest of the test files, their fixtures and their testkit parts
//   file 1a/box.cpp 09c1...   a digest of one test file
//   test 1a.01 5 asan         a test's timeout in seconds, and its modes
//   assigned boxes 1a         the tasks of the assignment "boxes"
//
// Interface:
//   stamp_for(course, labs)         the stamp of this course folder, for all tasks of these labs
//   is_stamp(name)                  is this entry of a submission a stamp?
//   stamp_among(entries)            the valid lines of the stamps among these entries, or ""
//   version_in(stamp)               the version of Patina in the stamp; empty if there is none
//   has_other_tests(stamp, own, task)   true iff the task's public tests in `stamp` differ from
//                                       those in `own`, which is the stamp of the course that does
//                                       the judging
//   other_tests(stamp, own, task, passed)   describes these differences. If the stamp lists single
//                                           tests, a changed timeout or mode is ignored for the
//                                           tests in `passed`
//   is_newly_assigned(stamp, own, task)     was the task added to its assignment after `stamp` was
//                                           written?
//
// A digest covers the task's public entries in lab.json, their sources, and the fixtures and the
// parts of the testkit that these include. Comments, layout and line ends do not count.
// Invariant: a handout has the same digests as the course that it was made from. A stamp never
// affects the points, because a learner could edit it.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/submission/archive.hpp>

#include <set>

namespace grader {

// Older graders ignore the stamp, because they all skip folders whose names begin with a dot.
inline constexpr const char* stamp_folder = ".patina";
inline constexpr const char* stamp_file = ".patina/submitted";

std::string stamp_for(const Course& course, const std::set<const Lab*>& labs);
bool is_stamp(std::string_view name);
std::string stamp_among(const std::vector<Entry>& entries);
std::string version_in(const std::string& stamp);
bool has_other_tests(const std::string& stamp, const std::string& own, const std::string& task);
std::vector<std::string> other_tests(const std::string& stamp, const std::string& own,
                                     const std::string& task, const std::set<std::string>& passed);
bool is_newly_assigned(const std::string& stamp, const std::string& own, const std::string& task);

}  // namespace grader
