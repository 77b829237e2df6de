// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Repairs the damage that a Windows code page (a legacy encoding such as GBK) does to a submission.
//
// Interface:
//   encoding_of_names(entries)   the code page of the entries' names; empty if they are UTF-8, or
//                                if several code pages are possible
//   repaired(submission, names)  fixes comments whose last byte reads as a backslash, which would
//                                hide the next line of code. Also converts the file names in the
//                                receipt and in refusals from the encoding `names` to UTF-8
//
// Invariant: the files themselves are not renamed, because #include lines use the original bytes.
// Thread rule: pure.
#pragma once

#include <grader/engine/submission/submission.hpp>

namespace grader {

std::string encoding_of_names(const std::vector<Entry>& entries);
Submission repaired(Submission submission, const std::string& names);

}  // namespace grader
