// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// disk_error: turns a failed operation on a file into the reason why the node stops. If the cause
// is a permission or a limit, the sentence also says what to do.
// Thread rule: pure functions.
#pragma once

#include <patina/raft/log_store.hpp>
#include <server/common/node_error.hpp>

#include <string>

namespace patina::cluster {

NodeError disk_error(const raft::StorageError& error);
// `operation` continues the words "could not".
NodeError disk_error(storage::Errno cause, const std::string& operation);

}  // namespace patina::cluster
