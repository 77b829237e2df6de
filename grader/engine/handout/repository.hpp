// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A handout's own git history: one commit, and nothing else.
//
// Interface:
//   require_git()                    a UsageError that says what to install
//   commit_all(folder, message)      makes the repository, with everything below the folder
//   leaks_of_history(folder, paths)  a sentence for each object that is in none of these files, and
//                                    for whatever lies in the folder besides them
//   fetch_repository(from, folder)   the newest state of a repository, by its address
//   why_not_fetched(address, base, git_says)   the advice after a fetch has failed. An address may
//                                    be a folder, and a relative one starts at `base`
//   switch_to_main(folder)           in such a copy, the branch main if there is one: the HEAD of a
//                                    bare repository may name a branch that nobody has pushed
//   origin_of(folder)                the address that it was cloned from; empty if it was not
//
// No setting of whoever calls takes part: neither a template nor a hook, name or line end.
// Thread rule: as os::run_process.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

namespace grader {

void require_git();
void commit_all(const std::filesystem::path& folder, const std::string& message);
std::vector<std::string> leaks_of_history(const std::filesystem::path& folder,
                                          const std::set<std::string>& paths);
void fetch_repository(const std::string& from, const std::filesystem::path& folder);
std::string why_not_fetched(std::string address, const std::filesystem::path& base,
                            const std::string& git_says);
void switch_to_main(const std::filesystem::path& folder);
std::string origin_of(const std::filesystem::path& folder);

}  // namespace grader
