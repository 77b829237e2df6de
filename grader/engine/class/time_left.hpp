// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Estimates how long it will take to judge the remaining submissions of a class.
//
// Interface: time_left(spent, judged, left) is a sentence after the 1st, 2nd, 4th, 8th... judged
// submission, and otherwise empty. It is also empty if less than two minutes are left.
// Thread rule: pure.
#pragma once

#include <chrono>
#include <string>

namespace grader {

std::string time_left(std::chrono::seconds spent, std::size_t judged, std::size_t left);

}  // namespace grader
