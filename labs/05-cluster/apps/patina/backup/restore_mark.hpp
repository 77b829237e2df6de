// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Defines the marker key, which exists in a cluster only while a restore is unfinished. Its value
// names the backup.
//
// The marker is an ordinary key, so it is replicated like all others, and FLUSHALL abandons an
// unfinished restore by deleting it.
// Interface: co_await restore_status(service) returns a line for `patina status` that reports an
// unfinished restore. It returns an empty string if it finds none.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/service.hpp>

#include <string>

namespace patina::app {

inline constexpr const char* restore_mark = "patina:unfinished-restore";

Task<std::string> restore_status(mvcc::Service& service);

}  // namespace patina::app
