// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/subject_service.hpp>

#include <utility>

namespace testkit::subject {

BoxedService::BoxedService(std::unique_ptr<patina::mvcc::Service> target)
    : target_(std::move(target)) {}
BoxedService::~BoxedService() = default;

patina::Task<patina::Result<patina::mvcc::Timestamp, patina::mvcc::Unreachable>>
BoxedService::timestamp() {
  return target_->timestamp();
}

patina::Task<patina::Result<patina::mvcc::Answer, patina::mvcc::Unreachable>> BoxedService::call(
    patina::mvcc::Request request) {
  return target_->call(std::move(request));
}

}  // namespace testkit::subject
