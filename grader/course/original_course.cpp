// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/original_course.hpp>

#include <cstdlib>

namespace grader {

std::filesystem::path original_course(const std::filesystem::path& root) {
  const char* const named = std::getenv("PATINA_ORIGINAL");
  return named == nullptr || root == named ? "" : named;
}

std::filesystem::path submit_copy_of(const std::filesystem::path& root) {
  return root / "build" / "judge-own";
}

std::filesystem::path lender_of(const std::filesystem::path& root) {
  const std::filesystem::path above = root.parent_path().parent_path();
  return root == submit_copy_of(above) ? above : "";
}

// The copy is often inside the original's build/, so the copy's paths begin with the original's
// root too. Replacing that root everywhere would corrupt them. So only the paths of the original's
// three source folders are replaced.
std::string with_own_paths(std::string text, const std::filesystem::path& root) {
  for (const std::filesystem::path& original : {original_course(root), lender_of(root)}) {
    if (original.empty()) continue;
    for (const char* folder : {"labs/", "solutions/", "grader/"}) {
      const std::string theirs = (original / folder).string();
      const std::string ours = (root / folder).string();
      for (std::size_t at = 0; (at = text.find(theirs, at)) != text.npos; at += ours.size())
        text.replace(at, theirs.size(), ours);
    }
  }
  return text;
}

}  // namespace grader
