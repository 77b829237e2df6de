// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Client operations that many tests need. Each runs in a transaction of its own.
//
// Interface:
//   put_all(service, keys, value)    sets every key to the same value
//   read_all(service, keys)          "1 - 2": the values, and - where there is none
//   add_one(service, key)            adds 1 to a counter, and retries after a conflict
//
// This header is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <testkit/mvcc/subject.hpp>

#include <string>
#include <utility>
#include <vector>

namespace testkit {

patina::Task<patina::mvcc::TransactionOutcome> put_all(patina::mvcc::Service& service,
                                                       std::vector<std::string> keys,
                                                       std::string value);

patina::Task<std::string> read_all(patina::mvcc::Service& service, std::vector<std::string> keys);

patina::Task<patina::mvcc::TransactionOutcome> add_one(patina::mvcc::Service& service,
                                                       std::string key);

}  // namespace testkit
