// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The shell commands that `doctor` suggests as fixes. A function returns "" if no fix is known.
//
// Thread rule: reads files and PATH only.
#pragma once

#include <grader/engine/build/packages.hpp>

#include <string>
#include <vector>

namespace grader {

// The command that installs the sanitizers' libraries. Fedora, for example, packages them
// separately from the compiler.
std::string remedy_for_unbuilt_sanitizer(const std::vector<Need>& needs);
std::string remedy_for_sanitizer_mapping();
std::string remedy_for_refused_namespace();

}  // namespace grader
