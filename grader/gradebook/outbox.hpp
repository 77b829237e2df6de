// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// After a guest has joined a workshop room (./grade join), test results are queued in an outbox
// file. It has one line for each verdict of the workshop's tests, such as "3a.16 WRONG
// raft.one-vote". If a test has several lines, the last one counts.
//
// Interface:
//   outbox_file(root)     the file's path. The file exists iff this copy of the course has joined a
//                         room
//   post_run(root, run)   appends the run's verdicts, but only for tests that the outbox already
//                         lists
//   start_delivery(root)  starts a background process that sends the outbox to the room
//
// Invariant: post_run and start_delivery never wait for the network, and never report an error.
// Thread rule: the main thread.
#pragma once

#include <grader/report/result.hpp>

#include <filesystem>

namespace grader {

std::filesystem::path outbox_file(const std::filesystem::path& root);
void post_run(const std::filesystem::path& root, const RunResult& run);
void start_delivery(const std::filesystem::path& root);

}  // namespace grader
