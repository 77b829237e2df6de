// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What `bench waits` measured, for people and for scripts.
//
// Interface: waits_text(result), a table; waits_json(result), whose fields docs/grader.md lists.
// Invariant: a task or a command with an error shows that error, and no figure.
// Thread rule: pure.
#pragma once

#include <grader/engine/bench/waits.hpp>

#include <string>

namespace grader {

std::string waits_text(const WaitsResult& result);
std::string waits_json(const WaitsResult& result);

}  // namespace grader
