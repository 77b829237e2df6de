// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Step 1, intake, where nobody trusts the code: which files of a submission are judged.
//
// Interface:
//   take_submission(course, tests, uploads)   the learner's files for these tests, by their place
//                                             in the course, and a receipt; or why it is refused
//   submission_of(course, tests, entries)     the same of entries that have been read whole
//   fingerprint_of(submission)                equal iff the same texts are judged, or refused alike
//   read_submission(course, labs, path)       take_submission() for whole labs; throws its refusal
//   submission_in_tar(course, labs, bytes)    the same of a plain tar's bytes
//
// A task's file is found wherever it lies and however it was renamed (recognition.hpp). Another
// file is taken only if a taken file includes it, or if it is a .cpp file beside them. The rest is
// left out. A name that leads out of the submission refuses it, and so does a file to be taken that
// is a link, is too large, or would hide a header. Two versions of a file refuse its task.
// An upload that does not exist is a UsageError.
// Thread rule: as the file system.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/submission/archive.hpp>
#include <grader/engine/submission/written_file.hpp>
#include <grader/report/result.hpp>

#include <cstddef>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace grader {

inline constexpr std::size_t submitted_files_max = 200;  // of one lab

struct Submission {
  // "labs/01-ownership/src/patina/box.hpp": its text. Of earlier labs too, if they were handed in.
  std::map<std::string, std::string> files;
  std::set<std::string> for_linking;  // of these: added .cpp files, and what only they include
  std::string refusal;                // why nothing is judged; empty if something is
  std::map<std::string, std::string> refused_tasks;  // why one task is not, by its id
  std::vector<std::string> left_out;  // as they were named; the receipt omits the course's own
  Receipt receipt;
  std::vector<WrittenFile> written;  // all that is not judged, if a written answer is asked for
  std::string stamp;                 // of `submit` (stamp.hpp); empty if there is none
};

Submission take_submission(const Course& course, const std::vector<const Test*>& tests,
                           const std::vector<Upload>& uploads);
Submission submission_of(const Course& course, const std::vector<const Test*>& tests,
                         std::vector<Entry> entries);
std::string fingerprint_of(const Submission& submission);
Submission read_submission(const Course& course, const std::vector<const Lab*>& labs,
                           const std::filesystem::path& path);
Submission submission_in_tar(const Course& course, const std::vector<const Lab*>& labs,
                             std::string_view bytes);

}  // namespace grader
