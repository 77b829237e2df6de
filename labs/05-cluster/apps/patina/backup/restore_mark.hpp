// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The key that a cluster holds while a restore is unfinished. Its value names the backup.
//
// The marker is an ordinary key, so it is replicated like all others, and FLUSHALL abandons an
// unfinished restore by deleting it.
// Interface: co_await restore_status(service) is a line for `patina status`, or empty.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/service.hpp>

#include <string>

namespace patina::app {

inline constexpr const char* restore_mark = "patina:unfinished-restore";

Task<std::string> restore_status(mvcc::Service& service);

}  // namespace patina::app
