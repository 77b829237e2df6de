// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/conversion.hpp>

namespace grader {

std::vector<std::string> convert_older_folder(const OlderFolder& older) {
  throw UsageError(say("class.bad-record", (older.folder / settings_file).string()));
}

}  // namespace grader
