// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// answer_plan(replica, asked): what a node does with a plan (5f). It reads a page of rows as a scan
// does, with all checks of a scan, and answers with what the plan makes of them.
//
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/replica.hpp>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

namespace patina::cluster {

Task<Reply> answer_plan(Replica& replica, AskPlan asked);

}  // namespace patina::cluster
