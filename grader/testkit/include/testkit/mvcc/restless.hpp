// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// restless(task) runs the task, but also polls it every 10 ms, as a select() with a timer would.
// Such a spurious poll must neither end the task's wait nor restart it.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/beside.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>

#include <chrono>
#include <utility>

namespace testkit {

inline patina::Task<> wake_for_ever() {
  for (;;) co_await patina::sleep_for(std::chrono::milliseconds(10));
}

template <class Value>
patina::Task<Value> restless(patina::Task<Value> task) {
  auto both = patina::beside(std::move(task), testkit::wake_for_ever());
  if constexpr (std::is_void_v<Value>)
    co_await both;
  else
    co_return co_await both;
}

}  // namespace testkit
