// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// is_ending(): has Ctrl-C come, or another signal that ends a program? Long operations check this,
// and end early and in good order.
//
// Thread rule: any; a signal's handler writes it.
#pragma once

#include <atomic>

namespace patina::app {

inline std::atomic<bool> has_ending_signal{false};
static_assert(std::atomic<bool>::is_always_lock_free);

inline bool is_ending() { return has_ending_signal; }

}  // namespace patina::app
