// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// After a guest has joined a workshop room (./grade join), test results are queued in an outbox
// file. It has one line for each verdict of the workshop's tests, such as "3a.16 WRONG
// raft.one-vote". If a test has several lines, the last one counts.
//
// Interface:
//   outbox_file(root)     the file's path. The file exists iff this copy of the course has joined a
//                         room
//   post_run(root, run, known)   appends the run's verdicts, but only for tests that the outbox
//                         already lists. `known` gives the earlier verdicts on the code that is
//                         there now; they replace the outbox's verdicts on other code. Returns a
//                         notice for the guest if the room has refused this folder; otherwise ""
//   refused_file(root)    exists iff the room has refused this folder's token in the latest
//                         delivery since the guest joined
//   start_delivery(root)  starts a background process that sends the outbox to the room
//
// Invariant: post_run and start_delivery never wait for the network, and never fail.
// Thread rule: the main thread.
#pragma once

#include <grader/report/result.hpp>

#include <filesystem>
#include <functional>
#include <map>
#include <string>

namespace grader {

std::filesystem::path outbox_file(const std::filesystem::path& root);
std::filesystem::path refused_file(const std::filesystem::path& root);
using VerdictsById = std::map<std::string, Verdict>;
std::string post_run(const std::filesystem::path& root, const RunResult& run,
                     const std::function<VerdictsById()>& known);
void start_delivery(const std::filesystem::path& root);

}  // namespace grader
