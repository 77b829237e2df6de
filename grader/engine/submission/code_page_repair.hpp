// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Repairs the damage that a Windows code page (a legacy encoding such as GBK) does to a submission.
//
// Interface:
//   encoding_of_files(encoding)
//                          Outside East Asia, Windows has a pair of code pages for each region: OEM
//                          for the names in a zip, and ANSI for the text in files. Returns the ANSI
//                          code page of an OEM code page, and any other encoding as it is
//   repaired(submission)   fixes comments whose last byte reads as a backslash, which would hide
//                          the next line of code
//   decoded_for_display(submission, encoding)
//                          converts what people read from `encoding` to UTF-8: the file names in
//                          the receipt and in refusals, and the text of written answers. What is
//                          UTF-8 already, or is invalid in `encoding`, stays as it is
//
// Invariant: sources and their names keep their bytes, because #include lines use these bytes.
// Thread rule: pure.
#pragma once

#include <grader/engine/submission/submission.hpp>

namespace grader {

std::string encoding_of_files(const std::string& encoding);
Submission repaired(Submission submission);
Submission decoded_for_display(Submission submission, const std::string& encoding);

}  // namespace grader
