// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// latched_store(): opens a Store in a ClientWorld, which serves many requests at once (task 4f).
#pragma once

#include <testkit/mvcc/client_world.hpp>

#include <memory>

namespace testkit::mvcc {

OpenStore latched_store();

}  // namespace testkit::mvcc
