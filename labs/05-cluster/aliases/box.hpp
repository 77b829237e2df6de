// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Makes the server use the Box of task 1a. A build that cannot use that task's code includes the
// header of the same name in adapters/aliases/ instead (decision 63).
#pragma once

#include <patina/box.hpp>

namespace patina::aliases {

using patina::Box;

}  // namespace patina::aliases
