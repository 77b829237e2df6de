// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Do the headers of a unit define something that a second object could not define, too?
//
// Interface: has_strong_symbol_of_header(unit, object, run) asks nm and addr2line, which it starts
// through `run`. What the unit's files define themselves does not count. In doubt the answer is
// yes, which costs a compilation and nothing else.
// Thread rule: any.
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
