// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The rules of all requests, and execute(), which applies the right one to a Request.
//
// Interface: that of execute.hpp, which also says in which order a node calls its functions, and
// those of the rules' own headers.
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/async_commit.hpp>
#include <patina/mvcc/async_lock.hpp>
#include <patina/mvcc/changes.hpp>
#include <patina/mvcc/collect.hpp>
#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/execute.hpp>
#include <patina/mvcc/hold.hpp>
#include <patina/mvcc/prewrite.hpp>
#include <patina/mvcc/resolve.hpp>
#include <patina/mvcc/rollback.hpp>
#include <patina/mvcc/scan.hpp>
#include <patina/mvcc/status.hpp>

#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>
