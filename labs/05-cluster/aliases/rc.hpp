// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Makes the server use the Rc of task 1b. A build that cannot use that task's code includes the
// header of the same name in adapters/aliases/ instead (decision 63).
#pragma once

#include <patina/rc.hpp>

namespace patina::aliases {

using patina::Rc;

}  // namespace patina::aliases
