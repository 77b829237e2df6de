// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/scheduler.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/build.hpp>
#include <grader/engine/os/os.hpp>

namespace grader::workshop {
namespace {

// A file with this name marks a folder as an export, and lists the exported files.
constexpr const char* export_list = ".scheduler-files";

}  // namespace

GameFiles scheduler_game(const std::filesystem::path& root, const Progress& progress) {
  const std::string target = "scheduler_graphs";
  const BuildResult result = build(root, Sanitize::none, {target}, os::processor_count(), progress);
  const Built built = result.is_configured ? result.programs.at(target)
                                           : Built{false, {}, result.output, result.trouble};
  if (!built.is_ok) throw MachineError(built.output + say("step.not-built", built.trouble));
  GameFiles files = files_of_game(root, scheduler_folder);
  files["graphs.json"] = read_text(build_folder(root, Sanitize::none) / "scheduler_graphs.json");
  files["setup.json"] = "{}\n";
  return files;
}

void require_export_folder(const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (!fs::exists(folder, error) || fs::is_regular_file(folder / export_list, error)) return;
  if (!fs::is_directory(folder, error) || !fs::is_empty(folder, error))
    throw UsageError(say("step.foreign-folder", folder.string()));
}

// The list of files is written first. It marks the folder as an export, so that an interrupted
// export can be repeated.
void export_game(const GameFiles& files, const std::filesystem::path& folder) {
  static const Pattern exported_name(R"((?:scheduler/|game/)?[^/]+)");
  require_export_folder(folder);
  const auto write = [&](const std::string& name, const std::string& text) {
    if (!has_content(folder / name) || read_text(folder / name) != text)
      write_text(folder / name, text);
  };
  try {
    if (has_content(folder / export_list))
      for (const std::string& name : lines_of(read_text(folder / export_list)))
        if (!files.contains(name) && exported_name.matches(name) && is_regular_file(folder / name))
          std::filesystem::remove(folder / name);
    std::string names;
    for (const auto& [name, text] : files) names += name + "\n";
    write(export_list, names);
    for (const auto& [name, text] : files) write(name, text);
  } catch (const std::runtime_error& error) {
    throw UsageError(say("step.cannot-write", folder.string(), error.what()));
  }
}

int serve_scheduler(GameFiles files, int port) { return serve_game(std::move(files), {port}, {}); }

}  // namespace grader::workshop
