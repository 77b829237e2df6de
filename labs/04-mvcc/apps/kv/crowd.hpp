// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A crowd of clients who commit at the same time: how many writes to the disk does that take? (Task
// 4f.)
//
// Interface:
//   run_crowd(executor, service, engine, clients)    each puts crowd_value at its crowd_key()
//   Crowd                                            what came of it
//
// The clients have a Store of their own over the engine, with latches and group commit. Their
// timestamps come from `service`, so that nobody else's are given twice.
// Thread rule: the executor's thread.
#pragma once

#include <patina/executor.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/storage/engine.hpp>

#include <string>

namespace kv {

inline constexpr const char* crowd_value = "here";
inline std::string crowd_key(int client) { return "client" + std::to_string(client); }

struct Crowd {
  int committed = 0;
  int writes = 0;  // of the engine; on a disk each ends in a sync
};

Crowd run_crowd(patina::Executor& executor, patina::mvcc::Service& service,
                patina::storage::Engine& engine, int clients);

}  // namespace kv
