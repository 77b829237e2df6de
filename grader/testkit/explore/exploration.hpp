// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What explore() and test() share.
//
// Interface:
//   begin_exploration(options)                   forgets the last one
//   run_exploration(options, program, reports)   the trace of a failure stays until the next one
//   fail_unless_read(failure, where)             Result::was_read
// Thread rule: one exploration at a time.
#pragma once

#include <memory>
#include <string_view>

#include "shrink.hpp"

namespace testkit::explore {

inline std::string_view rule_at_end;  // of the last execution (testkit/rule.hpp)

void begin_exploration(const Options& options);
Result run_exploration(const Options& options, const Program& program, bool reports);
std::shared_ptr<bool> fail_unless_read(const Failure& failure, Where where);

}  // namespace testkit::explore
