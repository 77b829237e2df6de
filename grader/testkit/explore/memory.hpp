// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Races on plain memory, and its use after it was freed, in code that is compiled for it: with
// -fsanitize=thread, and linked without. So a program's own variables need not be rt::cell.
//
// Interface:
//   use_memory(place, size, act, caller)   the current thread does this to it, at that instruction
//   take_rewritten(place, size)            has a plain write come here since the last question?
//
// An access is no scheduling point, as in cells.cpp. What the testkit does for itself while
// arena_pauses is set is not looked at.
// Thread rule: one thread of the system.
#pragma once

#include <cstddef>
#include <cstdint>

namespace testkit::explore {

enum class Act : std::uint8_t { read, write, free, atomic_read, atomic_write };

void use_memory(const volatile void* place, std::size_t size, Act act, const void* caller);
bool take_rewritten(const volatile void* place, std::size_t size);

}  // namespace testkit::explore
