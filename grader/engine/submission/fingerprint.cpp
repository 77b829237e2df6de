// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/engine/submission/submission.hpp>

#include <fmt/format.h>

namespace grader {

std::string fingerprint_of(const Submission& submission) {
  Sha256 hash;
  hash.add(submission.refusal + "\n");
  for (const auto* texts : {&submission.refused_tasks, &submission.files})
    for (const auto& [key, text] : *texts)
      hash.add(fmt::format("{}\n{}\n", key, text.size()) + text);
  return hash.hex();
}

}  // namespace grader
