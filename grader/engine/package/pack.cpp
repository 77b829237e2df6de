// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/engine/build/machine_trouble.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/package/pack.hpp>

namespace grader {
namespace fs = std::filesystem;

void pack(const fs::path& folder, const std::vector<std::string>& entries, const fs::path& archive,
          Archive kind) {
  os::Command command;
  command.folder = folder;
  command.arguments = {"cmake", "-E", "tar", kind == Archive::tar_gz ? "czf" : "cf", archive};
  command.environment = {"LC_ALL=C.UTF-8"};  // otherwise CMake finds only names in ASCII
  if (kind == Archive::undated_zip) command.environment.emplace_back("SOURCE_DATE_EPOCH=315619200");
  if (kind == Archive::zip || kind == Archive::undated_zip)
    command.arguments.emplace_back("--format=zip");
  command.arguments.emplace_back("--");
  command.arguments.insert(command.arguments.end(), entries.begin(), entries.end());
  const os::Completed done = os::run_process(command);
  if (done.was_started && done.status == 0) return;
  std::error_code ignored;
  std::string trouble = trouble_in(done.output);
  if (trouble.empty()) trouble = trouble_with(archive.parent_path());
  fs::remove(archive, ignored);
  throw MachineError(say("package.not-packed", archive.parent_path().string(),
                         trouble.empty() ? done.output : trouble));
}

}  // namespace grader
