// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/subject_serializable.hpp>

#include <patina/mvcc/serializable.hpp>

#include <memory>

namespace testkit::subject {

Serializable::Serializable(patina::mvcc::Service& service)
    : BoxedService(std::make_unique<patina::mvcc::Serializable>(service)) {}

}  // namespace testkit::subject
