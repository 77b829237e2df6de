// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A copy of the course as it is given, where a submission takes the learner's place.
//
// Interface:
//   mirror_course(root, to, learners)   makes `to` a copy of the course's code; `learners` are the
//                                       files of labs/*/src, if not those that stand there
//   lay_out(course, submission, to)     the copy with the starters, and the submission over them
//   over_starters(course, files)        the files, and the starters for all other places
//   is_begun(course, task, files, ...)  does `files` have a file of the task that is no starter?
//   put_learners(to, learners)          makes them the only files of labs/*/src in the copy
//
// Invariants: nothing else that lies in the course's folder comes along: no build, no progress, no
// edit of the teacher's in labs/*/src. A file is written only if its text changes, so that the next
// submission builds little.
// Thread rule: one writer a folder.
#pragma once

#include <grader/engine/submission/submission.hpp>

#include <filesystem>
#include <map>
#include <string>

namespace grader {

// In the copy: files with the names of those in grader/hidden, and nothing in them.
inline constexpr const char* names_of_hidden_tests = "hidden-names";

using Texts = std::map<std::string, std::string>;  // by path, relative to the root
void mirror_course(const std::filesystem::path& root, const std::filesystem::path& to,
                   const Texts* learners = nullptr, const Texts& private_tests = {});
Texts over_starters(const Course& course, Texts files);
bool is_begun(const Course& course, const Task& task, const Texts& files, const Texts& starters);
void put_learners(const std::filesystem::path& to, const Texts& learners);
Course lay_out(const Course& course, const Submission& submission, const std::filesystem::path& to);

}  // namespace grader
