// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Makes the server use the Arc of task 2a. A build that cannot use that task's code includes the
// header of the same name in adapters/aliases/ instead (decision 63).
#pragma once

#include <patina/arc.hpp>

namespace patina::aliases {

using patina::Arc;

}  // namespace patina::aliases
