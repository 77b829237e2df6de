// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/build/build.hpp>
#include <grader/engine/build/build_environment.hpp>
#include <grader/engine/build/build_inputs.hpp>
#include <grader/engine/build/build_lock.hpp>
#include <grader/engine/build/machine_trouble.hpp>
#include <grader/engine/build/packages.hpp>
#include <grader/engine/build/stale_objects.hpp>

#include <algorithm>
#include <cstdio>
#include <fstream>

namespace grader {
namespace fs = std::filesystem;
namespace {

bool has_ninja() {
  static const bool found = os::run_process({{"ninja", "--version"}, {}, {}, {}}).status == 0;
  return found;
}

// Reads "[12/34] Building CXX object ..." as it comes, and tells how far the build is.
class NinjaProgress {
 public:
  explicit NinjaProgress(const Progress& progress) : progress_(progress) {}
  void operator()(std::string_view piece) {
    line_ += piece;
    std::size_t end = 0;
    while ((end = line_.find('\n')) != std::string::npos) {
      int done = 0;
      int total = 0;
      // Ninja first looks at the folders, and counts that as "[0/2]".
      if (std::sscanf(line_.c_str(), "[%d/%d]", &done, &total) == 2 && done > 0 && progress_)
        progress_("build", done, total, "");
      line_.erase(0, end + 1);
    }
  }

 private:
  const Progress& progress_;
  std::string line_;
};

std::vector<std::string> build_arguments(const fs::path& folder,
                                         const std::vector<std::string>& targets, int jobs) {
  std::vector<std::string> arguments = {
      "cmake", "--build", folder.string(), "-j", std::to_string(jobs), "--target"};
  arguments.insert(arguments.end(), targets.begin(), targets.end());
  if (has_ninja()) arguments.insert(arguments.end(), {"--", "-k", "0"});
  return arguments;
}

// True if the folder was made for this source tree by this generator; a moved clone starts anew.
bool is_configured(const fs::path& root, const fs::path& folder) {
  if (!fs::exists(folder / "build.ninja") && !fs::exists(folder / "Makefile")) return false;
  std::ifstream cache(folder / "CMakeCache.txt");
  const std::string home = "CMAKE_HOME_DIRECTORY:INTERNAL=" + root.string();
  for (std::string line; std::getline(cache, line);) {
    if (line == home) return fs::exists(folder / "compile_commands.json");
  }
  return false;
}

os::Completed configure(const fs::path& root, std::string_view mode, const fs::path& folder,
                        const Sandbox& sandbox) {
  std::vector<std::string> arguments = {
      "cmake", "-S", root.string(), "-B", folder.string(), "-DPATINA_MODE=" + std::string(mode)};
  if (has_ninja()) arguments.insert(arguments.end(), {"-G", "Ninja"});
  os::Command command{arguments, root, build_environment(root, !sandbox.empty()), {}, sandbox};
  command.stopped_with = os::Stop::all_work;
  return os::run_process(command);
}

BuildResult not_configured(std::string trouble, std::string output) {
  BuildResult result;
  result.is_configured = false;
  result.output = std::move(output);
  result.trouble = trouble.empty() ? say("engine.configure") : std::move(trouble);
  return result;
}

// Takes away what was built from other files than those that are there now. Returns whether the
// folder has to be set up anew.
bool forget_what_is_stale(const fs::path& root, const fs::path& folder, BuildInputs& inputs) {
  const InputChanges changes = inputs.look();
  if (changes.is_unknown || !is_configured(root, folder)) {
    remove_all_built(folder);
    return true;
  }
  remove_stale_objects(folder, changes);
  return changes.is_configuration || !is_configured(root, folder);
}

BuildResult build_targets(const BuildFolder& folder, const std::vector<std::string>& targets,
                          int jobs, const Progress& progress) {
  const bool is_ok = folder.build_together(targets, jobs, progress).is_ok;
  BuildResult result;
  for (const std::string& target : targets) {
    Built& built = result.programs[target];
    built.is_ok = true;
    // Ask for each by itself: those that are up to date answer at once.
    if (!is_ok) built = folder.build_together({target}, jobs);
    built.program = folder.path / "bin" / target;
  }
  return result;
}

}  // namespace

std::string_view to_string(Code code) {
  switch (code) {
    case Code::solutions_on_solutions:
      return "solutions_on_solutions";
    case Code::labs_on_labs:
      return "labs_on_labs";
    case Code::labs_on_auto:
      return "labs_on_auto";
  }
  return "";
}

fs::path build_folder(const fs::path& root, Sanitize sanitize) {
  return root / "build" / build_folder(sanitize);
}

BuildResult build(const fs::path& root, Sanitize sanitize, const std::vector<std::string>& targets,
                  int jobs, const Progress& progress, const Sandbox& sandbox) {
  return build_in(root, build_folder(sanitize), targets, jobs, progress, sandbox);
}

BuildResult build_in(const fs::path& root, std::string_view mode,
                     const std::vector<std::string>& targets, int jobs, const Progress& progress,
                     const Sandbox& sandbox) {
  return in_build_folder(root, mode, sandbox, progress, [&](const BuildFolder& folder) {
    return build_targets(folder, targets, jobs, progress);
  });
}

Built BuildFolder::build_together(const std::vector<std::string>& targets, int jobs,
                                  const Progress& progress) const {
  const std::vector<std::string> environment = build_environment(root, !sandbox.empty());
  os::Command command{build_arguments(path, targets, jobs), root, environment,
                      NinjaProgress(progress), sandbox};
  command.stopped_with = os::Stop::all_work;
  const os::Completed done = os::run_process(command);
  if (done.status == 0) return {true, {}, "", ""};
  return {false, {}, done.output, trouble_of_build(root, done.output, sandbox)};
}

std::string trouble_of_build(const fs::path& root, const std::string& output,
                             const Sandbox& sandbox) {
  std::string trouble = trouble_in(output);
  // A sandboxed compiler has its own limit, and no honest file comes near it.
  if (!sandbox.empty() && trouble == say("machine.memory")) trouble.clear();
  return trouble.empty() ? absent_need_in(root, output) : trouble;
}

BuildResult in_build_folder(const fs::path& root, std::string_view mode, const Sandbox& sandbox,
                            const Progress& progress,
                            const std::function<BuildResult(const BuildFolder&)>& work,
                            const std::function<bool()>& is_current) {
  const fs::path folder = root / "build" / mode;
  if (const std::string trouble = trouble_with(folder); !trouble.empty())
    return not_configured(trouble, "");
  const BuildLock lock(folder, progress);
  try {
    if (is_current && is_current()) {
      progress("build", 0, 0, "");
      return work({root, folder, sandbox, true});
    }
    BuildInputs inputs(root, folder);
    if (forget_what_is_stale(root, folder, inputs)) {
      progress("configure", 0, 1, folder.filename().string());
      const os::Completed configured = configure(root, mode, folder, sandbox);
      if (configured.status != 0)
        return not_configured(trouble_in(configured.output), configured.output);
      if (!is_configured(root, folder))  // cmake ends well on a full disk, and leaves out files
        return not_configured(say("machine.full"), configured.output);
    }
    inputs.begin();
    progress("build", 0, 0, "");
    BuildResult result = work({root, folder, sandbox});
    inputs.end();
    return result;
  } catch (const std::exception& error) {  // a record that can't be written, a file not ours
    const std::string trouble = trouble_in(error.what());
    return not_configured(trouble.empty() ? trouble_with(folder) : trouble, error.what());
  }
}

}  // namespace grader
