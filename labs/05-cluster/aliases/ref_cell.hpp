// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Makes the server use the RefCell of task 1c. A build that cannot use that task's code includes
// the header of the same name in adapters/aliases/ instead (decision 63).
#pragma once

#include <patina/ref_cell.hpp>

namespace patina::aliases {

using patina::Ref;
using patina::RefCell;
using patina::RefMut;

}  // namespace patina::aliases
