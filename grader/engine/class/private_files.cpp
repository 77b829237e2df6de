// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/class/private_files.hpp>

namespace grader {
namespace fs = std::filesystem;
namespace {

bool is_entry_of_results(const std::string& name) {
  return in_lower_case(name).starts_with("decisions") ||
         has(" records reports private backups edited old index.html answers.html results.csv"
             " canvas.csv moodle.csv blackboard.csv feedback.zip ",
             " " + name + " ");
}

// Some file systems, such as a USB stick's, have no permissions to change.
void close_to_others(const fs::path& path) {
  std::error_code unsupported;
  if (!fs::is_symlink(path))
    fs::permissions(path, fs::perms::group_all | fs::perms::others_all, fs::perm_options::remove,
                    unsupported);
}

}  // namespace

void make_results_private(const fs::path& folder, const std::string& what) {
  bool has_other_files = false;
  std::error_code unreadable;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, unreadable)) {
    if (is_entry_of_results(entry.path().filename().string()))
      close_to_others(entry.path());
    else
      has_other_files = true;
  }
  if (!has_other_files || folder.string().ends_with("-" + what)) close_to_others(folder);
}

}  // namespace grader
