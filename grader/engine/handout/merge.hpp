// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Merges a file that both a learner and the course have changed.
//
// Interface (`scratch` is a folder for git's files):
//   merge_starter(scratch, mine, older, newer)   merges a file under labs/*/src. `older` holds
//                                                earlier starters, the base first; it is not empty
//   merge_lines(scratch, mine, base, newer)      merges any other file as git does; nullopt if
//                                                there is a conflict, or git is missing
//   with_lf(text)                                the text with each CRLF replaced by LF
//
// A learner's file gets the newer comments (contracts.hpp) and the newer messages of its stubs.
// Changes to the code are applied only if they are pure additions. Otherwise the merge might remove
// a name that the learner's code uses.
// Invariants: the learner's code, line endings and byte order mark are kept. There are no conflict
// markers.
// Thread rule: one caller per scratch folder.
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
