// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade clean: removes what can be made again, and only if asked to, the learner's records.
#include <grader/cli/arguments.hpp>
#include <grader/cli/ask.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/teacher_records.hpp>

#include <fmt/format.h>

#include <cstdlib>
#include <memory>

namespace grader {

namespace {

namespace fs = std::filesystem;

// A link is removed as a link: what it points to is not ours.
void remove_folder(const fs::path& root, const std::string& name) {
  if (fs::symlink_status(root / name).type() == fs::file_type::not_found) {
    fmt::print("{}\n", say("clean.not-there", name));
    return;
  }
  fs::remove_all(root / name);
  fmt::print("{}\n", say("clean.removed", name));
}

// It would have to be downloaded again.
void remove_all_but_environment(const fs::path& build) {
  for (const fs::path& entry : std::vector<fs::path>(fs::directory_iterator(build), {}))
    if (entry.filename() != ".conda") fs::remove_all(entry);
  fmt::print("{}\n", say("clean.kept-environment"));
}

// In our containers build/ is a mount point, which cannot be removed. Its links lead to the outputs
// on the laptop (cmake/examine.sh), and they stay too.
bool is_volume(const fs::path& build) {
  const char* const volume = std::getenv("PATINA_VOLUME");
  return volume != nullptr && build == volume;
}

void remove_all_but_links(const fs::path& folder) {
  for (const fs::path& entry : std::vector<fs::path>(fs::directory_iterator(folder), {})) {
    if (entry.filename() == "site")  // the link is site/dist
      remove_all_but_links(entry);
    else if (!fs::is_symlink(entry))
      fs::remove_all(entry);
  }
}

void empty_volume(const fs::path& build) {
  remove_all_but_links(build);
  fmt::print("{}\n", say("clean.emptied-volume"));
}

// The scratch programs of `play` and the practice files of `lint` are the learner's own code.
void remove_records(const fs::path& root) {
  const fs::path records = root / ".grader";
  const bool has_code = fs::exists(records / "play") || fs::exists(records / "practice");
  if (fs::is_symlink(records) || !has_code) return remove_folder(root, ".grader");
  for (const fs::path& entry : std::vector<fs::path>(fs::directory_iterator(records), {}))
    if (entry.filename() != "play" && entry.filename() != "practice") fs::remove_all(entry);
  fmt::print("{}\n", say("clean.kept-code"));
}

void clean(Context& context, bool all, bool yes) {
  if (all && !confirm(context, say("clean.ask"), yes)) {
    fmt::print("{}\n", say("clean.left"));
    return;
  }
  if (all) move_old_records(context.root);
  if (is_volume(context.root / "build"))
    empty_volume(context.root / "build");
  else if (all || !fs::exists(context.root / "build/.conda"))
    remove_folder(context.root, "build");
  else
    remove_all_but_environment(context.root / "build");
  if (all) remove_records(context.root);
}

}  // namespace

void add_clean(Arguments& arguments, Context& context) {
  auto all = std::make_shared<bool>(false);
  auto yes = std::make_shared<bool>(false);
  arguments.verb("clean", say("clean.about"))
      .flag("--all", *all, say("clean.all"))
      .flag("--yes,-y", *yes, say("ask.yes"))
      .example(say("clean.example"))
      .action([&context, all, yes] { clean(context, *all, *yes); });
}

}  // namespace grader
