// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's Serializable (task 4i), so that editing it recompiles only one source file,
// and not the tests (see subject.hpp).
//
// Interface: that of patina::mvcc::Serializable.
// Thread rule: the executor's thread.
#pragma once

#include <testkit/mvcc/subject_service.hpp>

namespace testkit::subject {

class Serializable final : public BoxedService {
 public:
  explicit Serializable(patina::mvcc::Service& service);
};

}  // namespace testkit::subject
