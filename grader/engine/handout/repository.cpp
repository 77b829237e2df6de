// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/repository.hpp>
#include <grader/engine/os/laptop.hpp>
#include <grader/engine/os/os.hpp>

namespace grader {
namespace fs = std::filesystem;
namespace {

using Words = std::vector<std::string>;

// With its folders named: a hook that calls the grader has others in its environment.
os::Completed git_in(const fs::path& folder, const Words& words) {
  const std::string own = (folder / ".git").string();
  os::Command command;
  command.arguments = {"git", "--git-dir=" + own, "--work-tree=" + folder.string()};
  command.arguments.insert(command.arguments.end(), words.begin(), words.end());
  command.folder = folder;
  command.environment = {"GIT_INDEX_FILE=" + own + "/index",
                         "GIT_CONFIG_GLOBAL=/dev/null",
                         "GIT_CONFIG_NOSYSTEM=1",
                         "GIT_AUTHOR_NAME=Patina",
                         "GIT_AUTHOR_EMAIL=patina@localhost",
                         "GIT_COMMITTER_NAME=Patina",
                         "GIT_COMMITTER_EMAIL=patina@localhost"};
  return os::run_process(command);
}

std::string git(const fs::path& folder, const Words& words) {
  const os::Completed done = git_in(folder, words);
  if (!done.was_started || done.status != 0)
    throw MachineError(say("handout.git-failed", words.front(), done.output));
  return done.output;
}

// The first word of each line.
std::set<std::string> first_words(const std::string& text) {
  std::set<std::string> words;
  for (const std::string& line : lines_of(text)) words.insert(line.substr(0, line.find(' ')));
  return words;
}

}  // namespace

void require_git() {
  const os::Completed done = os::run_process({{"git", "--version"}, {}, {}, {}});
  if (!done.was_started || done.status != 0) throw UsageError(say("handout.no-git"));
}

void commit_all(const fs::path& folder, const std::string& message) {
  git(folder, {"init", "--quiet", "--template=", "--initial-branch=main"});
  git(folder, {"add", "--all", "--force"});
  git(folder, {"commit", "--quiet", "--no-verify", "--message=" + message});
}

std::vector<std::string> leaks_of_history(const fs::path& folder,
                                          const std::set<std::string>& paths) {
  std::vector<std::string> leaks;
  std::set<std::string> reachable = first_words(git(folder, {"rev-list", "--objects", "HEAD"}));
  for (const std::string& object :
       first_words(git(folder, {"cat-file", "--batch-all-objects", "--batch-check"})))
    if (!reachable.contains(object)) leaks.push_back(say("handout.leak-object", object));
  if (git(folder, {"rev-list", "--count", "--all"}) != "1\n")
    leaks.push_back(say("handout.leak-commits"));
  for (const std::string& path : lines_of(git(folder, {"-c", "core.quotePath=false", "ls-files"})))
    if (!paths.contains(path)) leaks.push_back(say("handout.leak-file", path));
  for (const fs::path& file : files_under(folder)) {
    const std::string path = file.lexically_relative(folder).generic_string();
    if (!path.starts_with(".git/") && !paths.contains(path))
      leaks.push_back(say("handout.leak-file", path));
  }
  return leaks;
}

void fetch_repository(const std::string& from, const fs::path& folder) {
  const os::Completed done = os::run_process(
      {{"git", "clone", "--quiet", "--depth=1", "--", from, folder.string()}, {}, {}, {}});
  if (!done.was_started) throw UsageError(say("handout.no-git"));
  if (done.status != 0) throw UsageError(why_not_fetched(from, fs::current_path(), done.output));
}

// For git, an address is remote if it has a colon before its first slash (git-fetch(1), GIT URLS).
// C:/Users has one too, but is a folder of a Windows laptop.
std::string why_not_fetched(std::string address, const fs::path& base,
                            const std::string& git_says) {
  const bool is_native = os::laptop_root().empty();
  if (address.starts_with("file://")) address.erase(0, std::string_view("file://").size());
  const std::size_t colon = address.find(':');
  const bool has_drive = colon == 1 && address.find_first_of("/\\") == 2;
  if (colon < address.find('/') && !has_drive)
    return say("update.not-fetched", address, git_says) +
           (is_native ? "" : say("update.no-credentials"));
  std::error_code unreadable;
  if (fs::exists(base / address, unreadable)) return say("update.no-repository", address, git_says);
  return say(is_native ? "update.no-folder" : "update.not-mounted", address);
}

void switch_to_main(const fs::path& folder) {
  // With the learner's own settings, which may hold what the server asks for.
  const Words fetch = {"git", "-C", folder.string(), "fetch", "--depth=1", "origin", "main"};
  if (os::run_process({fetch, {}, {}, {}}).status == 0)
    git(folder, {"checkout", "--quiet", "FETCH_HEAD"});
}

std::string origin_of(const fs::path& folder) {
  const os::Completed done = git_in(folder, {"config", "--get", "remote.origin.url"});
  const auto lines = lines_of(done.output);
  return done.was_started && done.status == 0 && !lines.empty() ? lines.front() : "";
}

}  // namespace grader
