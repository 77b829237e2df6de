// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Where in the source an event is that has no place of its own: an operator of an atomic, an access
// of plain memory, a lock that std::lock_guard takes. For who has no grader to ask.
//
// Interface: places_of(callers) returns "file:line" for each stack of testkit/stack.hpp, that of
// its innermost function which is neither std's nor the testkit's; empty if there is none, if the
// program was compiled without -g, or without binutils (addr2line). frames_of(callers) returns
// the places of all its functions but the testkit's. is_in_std(file): of the C++ library?
// Thread rule: outside of an execution.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace testkit::explore {

std::vector<std::string> places_of(const std::vector<std::string>& callers);
std::vector<std::vector<std::string>> frames_of(const std::vector<std::string>& callers);
bool is_in_std(std::string_view file);

}  // namespace testkit::explore
