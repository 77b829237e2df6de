// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the files that the grader puts beside a test program: a task's data files, and its plugin.
// Thread rule: any thread.
#pragma once

#include <string>

namespace testkit {

std::string attachment_path(const std::string& name);

}  // namespace testkit
