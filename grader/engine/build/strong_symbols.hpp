// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks whether a unit's headers define a strong symbol, such as a function without `inline`. The
// link would fail if a second object file included the same header.
//
// Interface: has_strong_symbol_of_header(unit, object, run) starts nm and addr2line through `run`.
// Symbols that the unit's source files define themselves do not count. If in doubt it returns true.
// That is harmless, because the caller then only compiles one extra unit.
// Thread rule: safe to call from any thread.
#pragma once

#include <grader/engine/build/unit.hpp>
#include <grader/engine/os/os.hpp>

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

namespace grader {

using RunTool = std::function<os::Completed(const std::vector<std::string>&)>;

bool has_strong_symbol_of_header(const Unit& unit, const std::filesystem::path& object,
                                 const RunTool& run);

}  // namespace grader
