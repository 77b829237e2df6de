// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Makes malloc return large blocks to the system when they are freed. By default, both glibc and
// jemalloc keep them for a while, which makes a node with large values exceed its memory budget.
//
// Interface: return_large_blocks(), once, before other threads start.
#pragma once

namespace patina::app {

void return_large_blocks();

}  // namespace patina::app
