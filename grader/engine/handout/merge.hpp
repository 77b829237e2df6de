// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Merges a file that both a learner and the course have changed.
//
// Interface (`scratch` is a folder for git's files):
//   merge_starter(scratch, mine, older, newer)   a file under labs/*/src. `older` holds earlier
//                                                starters, and first the base; it is not empty
//   merge_lines(scratch, mine, base, newer)      any other file, as git merges it; nothing if there
//                                                is a conflict, or no git
//   with_lf(text)                                the text with LF in the place of each CRLF
//
// A learner's file gets the newer comments (contracts.hpp), and the newer sentences of its stubs.
// It gets newer code only where the course has just added some: a name that the course takes away
// may be one that the learner uses.
// Invariants: the learner's code, line ends and byte order mark stay. There are no conflict
// markers. Thread rule: one caller a scratch folder.
#pragma once

#include <grader/engine/handout/contracts.hpp>

#include <filesystem>

namespace grader {

MergedSource merge_starter(const std::filesystem::path& scratch, const std::string& mine,
                           const std::vector<std::string>& older, const std::string& newer);
std::optional<std::string> merge_lines(const std::filesystem::path& scratch,
                                       const std::string& mine, const std::string& base,
                                       const std::string& newer);
std::string with_lf(const std::string& text);

}  // namespace grader
