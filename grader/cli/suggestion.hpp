// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Suggests a valid command when the user has typed one that does not exist.
//
// Interface: suggested_command(course, verbs, words) returns a whole command line, or "" if nothing
// fits. The first of `words` is not one of `verbs`. It may be an id such as "1a", another tool's
// name for a command such as "test", or a typo.
// Thread rule: pure.
#pragma once

#include <grader/course/manifest.hpp>

#include <string>
#include <vector>

namespace grader {

std::string suggested_command(const Course& course, const std::vector<std::string>& verbs,
                              std::vector<std::string> words);

}  // namespace grader
