// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// BoxedService hides one of the learner's Services behind a pointer, as subject.hpp describes.
//
// Interface: that of Service. Each call goes to the service that it owns, and a report shows its
// answer.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/service.hpp>

#include <memory>

namespace testkit::subject {

class BoxedService : public patina::mvcc::Service {
 public:
  explicit BoxedService(std::unique_ptr<patina::mvcc::Service> target);
  ~BoxedService() override;

  patina::Task<patina::Result<patina::mvcc::Timestamp, patina::mvcc::Unreachable>> timestamp()
      override;
  patina::Task<patina::Result<patina::mvcc::Answer, patina::mvcc::Unreachable>> call(
      patina::mvcc::Request request) override;

 private:
  const std::unique_ptr<patina::mvcc::Service> target_;
};

}  // namespace testkit::subject
