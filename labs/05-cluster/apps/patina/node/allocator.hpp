// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Makes malloc return large blocks to the system when they are freed. Both allocators would keep
// them for a while, and under a load of large values that takes a node past its memory budget.
//
// Interface: return_large_blocks(), once, before other threads start.
#pragma once

namespace patina::app {

void return_large_blocks();

}  // namespace patina::app
