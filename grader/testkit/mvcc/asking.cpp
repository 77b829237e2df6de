// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/asking.hpp>

namespace patina::mvcc {

template Task<Result<Get::Answer, Unreachable>> ask(Service&, Get);
template Task<Result<Scan::Answer, Unreachable>> ask(Service&, Scan);
template Task<Result<Prewrite::Answer, Unreachable>> ask(Service&, Prewrite);
template Task<Result<Commit::Answer, Unreachable>> ask(Service&, Commit);
template Task<Result<Rollback::Answer, Unreachable>> ask(Service&, Rollback);
template Task<Result<CheckStatus::Answer, Unreachable>> ask(Service&, CheckStatus);
template Task<Result<Resolve::Answer, Unreachable>> ask(Service&, Resolve);
template Task<Result<Heartbeat::Answer, Unreachable>> ask(Service&, Heartbeat);

}  // namespace patina::mvcc
