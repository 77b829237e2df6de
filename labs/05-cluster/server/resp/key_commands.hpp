// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The commands that name several keys. run_data calls them.
//
// Interface:
//   run_del      DEL and UNLINK          run_exists   EXISTS and TOUCH
//   run_mget     MGET                    run_mset     MSET and MSETNX
//   run_rename   RENAME and RENAMENX     run_copy     COPY
//
// Invariant: each command reads and checks everything before it buffers its first write.
// REQUIRES: both arguments outlive the task. Thread rule: the executor's thread.
#pragma once

#include <server/resp/data_commands.hpp>

namespace patina::resp {

Task<DataReply> run_del(DataScope& scope, const Words& words);
Task<DataReply> run_exists(DataScope& scope, const Words& words);
Task<DataReply> run_mget(DataScope& scope, const Words& words);
Task<DataReply> run_mset(DataScope& scope, const Words& words);
Task<DataReply> run_rename(DataScope& scope, const Words& words);
Task<DataReply> run_copy(DataScope& scope, const Words& words);

// Returns an error unless `word` is 0, the number of the only database.
std::optional<std::string> database_complaint(std::string_view word);

}  // namespace patina::resp
