// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's AsyncCommits (task 4h), so that editing it recompiles only one source file,
// and not the tests (see subject.hpp).
//
// Interface: that of patina::mvcc::AsyncCommits.
// Thread rule: the executor's thread.
#pragma once

#include <patina/executor.hpp>
#include <testkit/mvcc/subject_service.hpp>

#include <cstddef>

namespace testkit::subject {

class AsyncCommits final : public BoxedService {
 public:
  static const std::size_t keys_max;

  AsyncCommits(patina::mvcc::Service& service, patina::Executor& background);
};

}  // namespace testkit::subject
