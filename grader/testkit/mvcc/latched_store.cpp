// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/latched_store.hpp>

#include <patina/mvcc/store.hpp>

namespace testkit::mvcc {

OpenStore latched_store() {
  return [](const StoreMachine& machine) {
    return std::make_unique<patina::mvcc::Store>(machine.executor, machine.engine, machine.offload,
                                                 machine.clock);
  };
}

}  // namespace testkit::mvcc
