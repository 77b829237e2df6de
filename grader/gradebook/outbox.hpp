// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The outbox of a folder that has joined a room (./grade join): a line for each verdict of the
// evening's tests, "3a.16 WRONG raft.one-vote". Of a test, the last line counts.
//
// Interface:
//   outbox_file(root)        it exists iff the folder has joined
//   post_run(root, run)      appends the verdicts of the tests that the outbox has already
//   start_delivery(root)     a process of its own takes the outbox to the room
//
// Invariant: neither function waits for the network, and neither fails.
// Thread rule: the main thread.
#pragma once

#include <grader/report/result.hpp>

#include <filesystem>

namespace grader {

std::filesystem::path outbox_file(const std::filesystem::path& root);
void post_run(const std::filesystem::path& root, const RunResult& run);
void start_delivery(const std::filesystem::path& root);

}  // namespace grader
