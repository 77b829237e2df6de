// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/git.hpp>
#include <grader/course/manifest.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/os/os.hpp>

namespace grader {

namespace {

std::optional<std::string> git(const std::filesystem::path& root, std::vector<std::string> words) {
  os::Command command;
  command.arguments = {"git", "-C", root.string()};
  command.arguments.insert(command.arguments.end(), words.begin(), words.end());
  const os::Completed completed = os::run_process(command);
  if (!completed.was_started || completed.status != 0) return std::nullopt;
  return completed.output;
}

// In both byte orders, these encodings pad each ASCII character with zero bytes.
bool has_hunks_in_utf16_or_utf32(std::string text) {
  if (has(text, "\n@@ -")) return false;
  std::erase(text, '\0');
  return has(text, "\n@@ -");
}

// git only says that such a patch is not valid, or does not apply.
void refuse_if_saved_wrongly(const std::filesystem::path& patch) {
  const std::string text = read_text(patch);
  const std::string place = patch.string() + ": ";
  if (has_hunks_in_utf16_or_utf32(text)) throw CourseError(place + say("mutant.utf16"));
  if (has(text, "\x1B[")) throw CourseError(place + say("mutant.coloured"));
  if (!has(text, "\n@@ -")) throw CourseError(place + say("mutant.no-hunk"));
  if (has_crlf_hunks(patch)) throw CourseError(place + say("mutant.crlf"));
  if (!text.ends_with('\n')) throw CourseError(place + say("mutant.unended"));
}

// Not as a part of the repository around the folder: there git would look for the files at its
// root.
std::string apply(const std::filesystem::path& folder, const Patches& patches,
                  const std::string& option) {
  os::Command command;
  command.arguments = {"git", "apply", "--whitespace=nowarn", option};
  for (const auto& patch : patches) command.arguments.push_back(patch.string());
  command.folder = folder;
  command.environment = {"GIT_CEILING_DIRECTORIES=" + folder.parent_path().string()};
  const os::Completed completed = os::run_process(command);
  if (completed.was_started && completed.status == 0) return completed.output;
  for (const auto& patch : patches)
    if (completed.was_started && std::filesystem::exists(patch)) refuse_if_saved_wrongly(patch);
  throw CourseError(completed.was_started ? completed.output : "git is needed to apply a patch");
}

}  // namespace

std::optional<std::string> committed_text(const std::filesystem::path& root,
                                          const std::string& path) {
  return git(root, {"show", "HEAD:./" + path});
}

std::optional<std::vector<std::string>> tracked_files(const std::filesystem::path& root) {
  const auto output = git(root, {"-c", "core.quotePath=false", "ls-files"});
  if (!output) return std::nullopt;
  return lines_of(*output);
}

// A remote may be the teacher's own fork. But only the course's authors edit these paths.
std::vector<std::string> changed_by_teacher(const std::filesystem::path& root,
                                            const std::string& kinds) {
  const auto base =
      git(root, {"rev-list", "-1", "HEAD", "--", "CHANGELOG.md", "grader/cli", "grader/tests"});
  if (!base || base->empty()) return {};
  const auto names = git(root, {"-c", "core.quotePath=false", "diff", "--name-only", "--relative",
                                "--no-renames", "--diff-filter=" + kinds, lines_of(*base).back()});
  return lines_of(names.value_or(""));
}

bool is_edited(const std::filesystem::path& root, const std::string& path) {
  const auto committed = committed_text(root, path);
  if (!committed) return false;
  return !std::filesystem::exists(root / path) || read_text(root / path) != *committed;
}

// Of each file: lines added, lines removed, path.
std::vector<std::string> files_of(const std::filesystem::path& patch) {
  std::vector<std::string> files = lines_of(apply(patch.parent_path(), {patch}, "--numstat"));
  for (std::string& line : files) line.erase(0, line.rfind('\t') + 1);
  return files;
}

bool has_crlf_hunks(const std::filesystem::path& patch) {
  const std::string text = read_text(patch);
  return text.find("\r\n", text.find("\n@@ -")) != std::string::npos;
}

void apply_patch(const std::filesystem::path& folder, const std::filesystem::path& patch) {
  apply(folder, {patch}, "--apply");
}

void check_patches(const std::filesystem::path& folder, const Patches& patches) {
  apply(folder, patches, "--check");
}

}  // namespace grader
