// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What git knows of the course, where there is git, and the patches that it applies.
//
// Interface (paths are relative to `root`, with slashes):
//   committed_text(root, path)   the file as it is in HEAD; nothing without git, or if it isn't
//   tracked_files(root)          what `git ls-files` lists; nothing without git
//   is_edited(root, path)        does the file differ from HEAD? false where git can't tell
//   changed_by_teacher(root, kinds)   tracked files that differ from the course as it came, with
//                                git's letters for the kinds of change: "A", "AM"
//   files_of(patch)              which files a patch changes
//   has_crlf_hunks(patch)        do its lines end in CRLF? Then it fits no file of the course
//   apply_patch(folder, patch)   changes them below `folder`, which need be no repository. A hunk
//                                may have moved, but each line of its context has to fit
//   check_patches(folder, all)   does each of them fit by itself?
//
// A patch that cannot be read, or does not fit, is a CourseError with git's own words. Mutants
// and abuses are patches, so a learner needs git only for `drill`.
// Thread rule: as os::run_process.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace grader {

std::optional<std::string> committed_text(const std::filesystem::path& root,
                                          const std::string& path);
std::optional<std::vector<std::string>> tracked_files(const std::filesystem::path& root);
std::vector<std::string> changed_by_teacher(const std::filesystem::path& root,
                                            const std::string& kinds);
bool is_edited(const std::filesystem::path& root, const std::string& path);

std::vector<std::string> files_of(const std::filesystem::path& patch);
bool has_crlf_hunks(const std::filesystem::path& patch);
void apply_patch(const std::filesystem::path& folder, const std::filesystem::path& patch);
using Patches = std::vector<std::filesystem::path>;
void check_patches(const std::filesystem::path& folder, const Patches& patches);

}  // namespace grader
