// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/request.hpp>

namespace grader {

std::string_view to_string(Tree tree) { return tree == Tree::labs ? "labs" : "solutions"; }

std::string_view to_string(Sanitize sanitize) {
  switch (sanitize) {
    case Sanitize::none:
      return "none";
    case Sanitize::asan:
      return "asan";
    case Sanitize::tsan:
      return "tsan";
  }
  return "";
}

std::string_view build_folder(Sanitize sanitize) {
  return sanitize == Sanitize::none ? "plain" : to_string(sanitize);
}

}  // namespace grader
