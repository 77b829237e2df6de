// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Decides which source text the compiler gets for a unit, and retries with a modified copy if a
// name in the learner's code clashes with a name in the course's code (name_clashes.hpp).
//
// Interface: compile_unit(unit, copy, compiler). `copy` is a path for a temporary source file.
// `compiler` is a callback that runs the compiler; it receives the arguments that name the source.
// Invariant: a learner's files are compiled as they are. Only tests and given code are modified.
// Thread rule: any thread that may call `compiler`.
#pragma once

#include <grader/engine/build/unit.hpp>
#include <grader/engine/os/os.hpp>

#include <functional>

namespace grader {

using RunCompiler = std::function<os::Completed(const std::vector<std::string>&)>;

os::Completed compile_unit(const Unit& unit, const std::string& copy, const RunCompiler& compiler);

}  // namespace grader
