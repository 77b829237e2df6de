// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/manifest.hpp>
#include <grader/course/starters/added_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/clone.hpp>
#include <grader/engine/handout/repository.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/report/told.hpp>

#include <sstream>

namespace grader {
namespace fs = std::filesystem;
namespace {

Clone::Paths zero_separated(const std::string& output) {
  Clone::Paths paths;
  std::istringstream stream(output);
  for (std::string path; std::getline(stream, path, '\0');) paths.insert(path);
  return paths;
}

// May an #include of `name` in the file `user` find `file`? Each lab's src/ is on the include path.
bool may_be_included(const std::string& file, const fs::path& user, const std::string& name) {
  return file == (user.parent_path() / name).lexically_normal().generic_string() ||
         file.ends_with("/src/" + name);
}

}  // namespace

Clone::Clone(fs::path root, fs::path scratch)
    : root_(std::move(root)), scratch_(std::move(scratch)) {
  if (!fs::exists(root_ / ".git")) throw UsageError(say("update.no-clone", root_.string()));
  require_git();
  write_text(scratch_ / "stderr", "");
  run({"rev-parse", "--verify", "HEAD"});
  const fs::path own = value({"rev-parse", "--absolute-git-dir"});
  for (const auto& [sign, operation] :
       {std::pair("rebase-merge", "rebase"), std::pair("rebase-apply", "rebase"),
        std::pair("MERGE_HEAD", "merge"), std::pair("CHERRY_PICK_HEAD", "cherry-pick"),
        std::pair("REVERT_HEAD", "revert")})
    if (fs::exists(own / sign)) throw UsageError(say("update.in-progress", operation));
  if (!run({"ls-files", "--unmerged"}).empty()) throw UsageError(say("update.unmerged"));
  if (!ask({"symbolic-ref", "--quiet", "HEAD"}) &&
      !run({"status", "--porcelain", "--untracked-files=no"}).empty())
    throw UsageError(say("update.detached"));
}

// Runs git, and returns its stdout or nullopt on failure. Stderr goes to a file, so that a warning
// cannot end up in the text of a learner's file.
std::optional<std::string> Clone::ask(const Words& words, const Words& environment) {
  os::Command command;
  command.arguments = {"sh", "-c", R"(exec git "$@" 2>"$0")", (scratch_ / "stderr").string()};
  command.arguments.insert(command.arguments.end(), words.begin(), words.end());
  command.folder = root_;
  command.environment = environment;
  os::Completed done = os::run_process(command);
  if (done.status != 0) return std::nullopt;
  return std::move(done.output);
}

std::string Clone::run(const Words& words, const Words& environment) {
  if (auto output = ask(words, environment)) return std::move(*output);
  throw MachineError(say("update.git-failed", words.front(), read_text(scratch_ / "stderr")));
}

std::string Clone::value(const Words& words) {
  const std::string output = ask(words).value_or("");
  return output.substr(0, output.find('\n'));
}

// `upstream` is preferred, because in a fork `origin` is the learner's own repository.
std::string Clone::default_remote() {
  for (const char* const remote : {"upstream", "origin"})
    if (ask({"remote", "get-url", remote})) return remote;
  throw UsageError(say("update.no-remote"));
}

FetchedCourse Clone::fetch(const std::string& from) {
  std::error_code unreadable;
  std::string source = from.empty() ? default_remote() : from;
  if (!from.empty() && fs::exists(from, unreadable)) source = fs::absolute(from).string();
  FetchedCourse fetched;
  fetched.address = value({"ls-remote", "--get-url", "--", source});
  const std::string branch = "branch." + value({"symbolic-ref", "--short", "HEAD"});
  const bool is_tracked = value({"config", branch + ".remote"}) == source;
  const std::string wanted = is_tracked ? value({"config", branch + ".merge"}) : "HEAD";
  const auto get = [&](const std::string& name) {
    return ask({"fetch", "--quiet", "--no-tags", "--", source, name}).has_value();
  };
  // Fall back to `main`, because a bare repository's HEAD may name a branch that was never pushed.
  if (!get(wanted) && !get("main"))
    throw UsageError(why_not_fetched(fetched.address, root_, read_text(scratch_ / "stderr")));
  fetched.commit = value({"rev-parse", "FETCH_HEAD^{commit}"});
  fetched.base = value({"merge-base", "HEAD", fetched.commit});
  if (fetched.base.empty()) throw UsageError(say("update.unrelated", fetched.address));
  return fetched;
}

Clone::Paths Clone::changed_paths(const std::string& one, const std::string& other) {
  return zero_separated(run({"diff-tree", "-r", "-z", "--name-only", one, other}));
}

void Clone::export_files(const std::string& commit, const Paths& paths, const fs::path& folder) {
  const Words own_index = {"GIT_INDEX_FILE=" + (scratch_ / "index").string()};
  run({"read-tree", commit}, own_index);
  Words words = {"checkout-index", "--force", "--prefix=" + folder.string() + "/", "--"};
  for (const std::string& path : zero_separated(run({"ls-files", "-z"}, own_index)))
    if (paths.contains(path)) words.push_back(path);
  run(words, own_index);
}

std::map<std::string, std::vector<std::string>> Clone::starter_history(const std::string& commit) {
  std::map<std::string, std::vector<std::string>> history;
  const Words words = {"rev-list", "--objects", "--filter=object:type=blob", commit, "--", "labs"};
  for (const std::string& line : lines_of(run(words)))
    if (const std::size_t blank = line.find(' '); is_learners_file(line.substr(blank + 1)))
      history[line.substr(blank + 1)].push_back(line.substr(0, blank));
  return history;
}

std::string Clone::text_of(const std::string& id) { return run({"cat-file", "blob", id}); }

bool Clone::commit_index(const std::string& message, const std::string& other_parent) {
  const std::string tree = lines_of(run({"write-tree"})).at(0);
  const std::string head = value({"rev-parse", "HEAD"});
  const bool is_merge = !other_parent.empty();
  const bool is_same_tree =
      tree == value({"rev-parse", (is_merge ? other_parent : head) + "^{tree}"});
  if (is_same_tree && !is_merge) return false;
  std::string commit = other_parent;  // a fast-forward
  if (!is_same_tree || !ask({"merge-base", "--is-ancestor", head, other_parent})) {
    Words words = {"commit-tree", tree, "-m", message, "-p", head};
    if (is_merge) words.insert(words.end(), {"-p", other_parent});
    Words identity;
    if (!ask({"var", "GIT_AUTHOR_IDENT"}) || !ask({"var", "GIT_COMMITTER_IDENT"}))
      identity = {"GIT_AUTHOR_NAME=Patina", "GIT_AUTHOR_EMAIL=patina@localhost",
                  "GIT_COMMITTER_NAME=Patina", "GIT_COMMITTER_EMAIL=patina@localhost"};
    commit = lines_of(run(words, identity)).at(0);
  }
  run({"update-ref", "-m", message, "HEAD", commit, head});
  return true;
}

// The build compiles every .cpp file in a lab's src/, and whatever the learner's files include.
Clone::Paths Clone::untracked_code() {
  Paths unused = zero_separated(run({"ls-files", "-z", "--others", "--exclude-standard", "labs"}));
  Paths used;
  const Paths tracked =
      zero_separated(run({"ls-files", "-z", "labs/*/src/*", "labs/*/my_tests/*"}));
  Words waiting(tracked.begin(), tracked.end());
  const auto take = [&](const auto& is_used) {
    for (const std::string& file : Paths(unused)) {
      if (!is_used(file)) continue;
      waiting.push_back(file);
      used.insert(unused.extract(file));
    }
  };
  take([](const std::string& file) {
    return is_learners_file(file) && file.ends_with(".cpp") && !has(file, "/.");
  });
  while (!waiting.empty()) {
    const fs::path user = waiting.back();
    waiting.pop_back();
    if (!fs::is_regular_file(root_ / user)) continue;
    for (const IncludedName& included : included_names(read_text(root_ / user)))
      take([&](const std::string& file) { return may_be_included(file, user, included.name); });
  }
  return used;
}

bool Clone::commit_work() {
  const bool had_staged = commit_index(say("update.commit-work"));
  run({"add", "--update"});
  for (const std::string& file : untracked_code()) run({"update-index", "--add", "--", file});
  return commit_index(say("update.commit-work")) || had_staged;
}

void Clone::commit_merge(const std::string& commit, const Paths& paths) {
  Words words = {"update-index", "--add", "--remove", "--replace", "--"};
  for (const std::string& path : paths)
    if (!fs::is_directory(root_ / path)) words.push_back(path);
  run(words);
  commit_index(say("update.commit-merge"), commit);
}

}  // namespace grader
