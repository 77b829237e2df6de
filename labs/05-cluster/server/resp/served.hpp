// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Served: what a server tells of a command that has got its reply, for whoever counts and measures.
//
// Interface:
//   Served served = begin_served(words)     before the command runs: its name and its key
//
// The command is a name from the command table, or "other". So clients can't make up new ones, and
// whoever counts by command needs little memory.
// Thread rule: a value type.
#pragma once

#include <patina/mvcc/timestamp.hpp>
#include <server/resp/command_table.hpp>

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>

namespace patina::resp {

struct Served {
  std::string_view command = "other";
  std::string key;  // the first one, or its first bytes; empty: the command is not about keys
  std::chrono::nanoseconds took{0};
  mvcc::Timestamp transaction;  // its start timestamp; 0: there was none
  bool has_failed = false;      // the reply is an error
};

Served begin_served(const Words& words);

}  // namespace patina::resp
