// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a sanitizer's report says, in one verdict and one sentence.
//
// Interface: sanitizer_verdict, sanitizer_sentence, is_memory_exhaustion; all read the text of the
// log files. Of the program's own output only ubsan_report_in() reads anything.
// Thread rule: pure.
#pragma once

#include <grader/report/result.hpp>

#include <optional>
#include <string>

namespace grader {

std::optional<Verdict> sanitizer_verdict(const std::string& log);
std::string sanitizer_sentence(const std::string& log);
bool is_memory_exhaustion(const std::string& log);

// Beside AddressSanitizer, GCC's UndefinedBehaviorSanitizer ignores log_path: it writes to stderr,
// and exits with 1. Code that imitates this fails its test either way. Empty if there is no report.
std::string ubsan_report_in(const std::string& output, int exit_code);

// Why the sanitizer itself could not do its work on this machine, with the remedy; empty if it
// could. `output` is what the program printed before main began: there may be no log yet.
std::string sanitizer_trouble(const std::string& log, const std::string& output);

}  // namespace grader
