// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Formats the results of `bench waits`, for people and for scripts.
//
// Interface: waits_text(result) returns a table. waits_json(result) returns JSON, whose fields are
// listed in docs/grader.md.
// Invariant: a task or a command with an error shows that error, and no figure.
// Thread rule: pure.
#pragma once

#include <grader/engine/bench/waits.hpp>

#include <string>

namespace grader {

std::string waits_text(const WaitsResult& result);
std::string waits_json(const WaitsResult& result);

}  // namespace grader
