// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Declares the instantiations of ask() for a client's requests. asking.cpp compiles them once.
//
// Without these declarations, each edit in task 4e would recompile the std::variant code for
// requests and answers. That code would be a quarter of all functions that the compiler emits.
#pragma once

#include <patina/mvcc/service.hpp>

namespace patina::mvcc {

extern template Task<Result<Get::Answer, Unreachable>> ask(Service&, Get);
extern template Task<Result<Scan::Answer, Unreachable>> ask(Service&, Scan);
extern template Task<Result<Prewrite::Answer, Unreachable>> ask(Service&, Prewrite);
extern template Task<Result<Commit::Answer, Unreachable>> ask(Service&, Commit);
extern template Task<Result<Rollback::Answer, Unreachable>> ask(Service&, Rollback);
extern template Task<Result<CheckStatus::Answer, Unreachable>> ask(Service&, CheckStatus);
extern template Task<Result<Resolve::Answer, Unreachable>> ask(Service&, Resolve);
extern template Task<Result<Heartbeat::Answer, Unreachable>> ask(Service&, Heartbeat);

}  // namespace patina::mvcc
