// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tells a teacher's own files, such as an exam's key, from the parts of a lab that they have added.
//
// Interface: unneeded_files(course, all, added) returns those of `all` that stay out of handouts
// and packages. `added` are the files that are known to be the teacher's. Such a file is needed if
// lab.json names its test or program, if it implements a new or changed header, if compiled code
// uses it, or if it is a new task's page or is linked from one. git cannot tell who added a file if
// the course came as a zip, so a document that no page links to stays out too.
// Thread rule: the same as for os::run_process.
#pragma once

#include <grader/course/manifest.hpp>

#include <set>
#include <string>

namespace grader {

std::set<std::string> unneeded_files(const Course& course, const std::set<std::string>& all,
                                     const std::set<std::string>& added);

}  // namespace grader
