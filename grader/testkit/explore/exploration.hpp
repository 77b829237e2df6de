// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The functions that both explore() and test() use to run an exploration.
//
// Interface:
//   begin_exploration(options)                   resets the state of the previous exploration
//   run_exploration(options, program, reports)   explores the program. The trace of a failure is
//                                                kept until the next exploration
//   fail_unless_read(failure, where)             creates the flag Result::was_read. If the flag is
//                                                still false when it is destroyed, nobody has
//                                                checked the result, and the test fails
// Thread rule: one exploration at a time.
#pragma once

#include <memory>
#include <string_view>

#include "shrink.hpp"

namespace testkit::explore {

// The id of the contract's rule that the test was checking when the last execution ended
// (testkit/rule.hpp). The report of a failure names this rule.
inline std::string_view rule_at_end;

void begin_exploration(const Options& options);
Result run_exploration(const Options& options, const Program& program, bool reports);
std::shared_ptr<bool> fail_unless_read(const Failure& failure, Where where);

}  // namespace testkit::explore
