// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/subject_async.hpp>

#include <patina/mvcc/async_client.hpp>

#include <memory>

namespace testkit::subject {

const std::size_t AsyncCommits::keys_max = patina::mvcc::AsyncCommits::keys_max;

AsyncCommits::AsyncCommits(patina::mvcc::Service& service, patina::Executor& background)
    : BoxedService(std::make_unique<patina::mvcc::AsyncCommits>(service, background)) {}

}  // namespace testkit::subject
