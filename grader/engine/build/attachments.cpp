// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Attachments are files that a test program finds in its own folder (testkit/attachment.hpp): the
// data files of its task, and the copies of its plugin. This file has the members of UnitPlanner
// and ObjectStore that choose and store attachments.
#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/object_store.hpp>
#include <grader/engine/build/unit_planner.hpp>

namespace grader {

namespace fs = std::filesystem;

std::vector<std::string> UnitPlanner::data_files(Tree tree) const {
  const fs::path folder = course_.root / to_string(tree) / lab_.folder;
  std::vector<std::string> files;
  for (const Task& task : lab_.tasks) {
    for (const std::string& file : task.files) {
      if (!is_data_file(file) || (task_ != nullptr && &task != task_)) continue;
      const fs::path varied = options_.variant.parent_path() / file;
      files.push_back(!options_.variant.empty() && fs::exists(varied) ? varied : folder / file);
    }
  }
  return files;
}

// A plugin is not linked with the testkit, so its prelude (the headers that are included before its
// source) has only the standard headers.
Unit UnitPlanner::plugin_unit(Flavour flavour, const SourceFile& file) {
  if (!plugin_toolchain_) {
    Recipe recipe = toolchain(flavour).recipe;
    for (const std::string& word : recipe.plugin) recipe.compile.arguments.push_back(word);
    std::erase_if(recipe.prelude, [](const std::string& name) { return has(name, "/"); });
    plugin_prelude_ = make_prelude(plugin_toolchain_.emplace(recipe, files_), recipe.prelude);
  }
  Unit unit = make_unit(UnitKind::plugin, {&file}, *plugin_toolchain_, plugin_prelude_, nullptr);
  unit.sees_task = sees_task(flavour, file);
  return unit;
}

std::string ObjectStore::object_ending(UnitKind kind) {
  return kind == UnitKind::plugin ? ".plugin.o" : ".o";
}

Artifact ObjectStore::link(const std::string& name, const Recipe& recipe,
                           const std::vector<std::string>& objects,
                           const std::vector<std::string>& archived) const {
  std::vector<std::string> of_program;
  std::vector<std::string> of_plugin;
  for (const std::string& object : objects)
    (object.ends_with(object_ending(UnitKind::plugin)) ? of_plugin : of_program).push_back(object);

  std::map<std::string, std::string> contents;
  for (const std::string& file : recipe.data_files)
    contents[fs::path(file).filename()] = read_text(file);
  if (!of_plugin.empty()) {
    Recipe shared = recipe;
    shared.link = recipe.plugin_link;
    Artifact plugin = link_file("plugin.so", shared, of_plugin, {});
    if (!plugin.is_ok) return plugin;
    const std::string bytes = read_text(plugin.file);
    for (const std::string& copy : recipe.plugin_copies) contents[copy] = bytes;
  }
  Artifact program = link_file(name, recipe, of_program, archived);
  return program.is_ok && !contents.empty() ? attach(program.file, contents) : program;
}

// Every distinct set of attachments gets its own folder, because another grader may still be
// running the program with the previous set.
Artifact ObjectStore::attach(const fs::path& program,
                             const std::map<std::string, std::string>& contents) const {
  Sha256 hash;
  hash.add(program.string());
  for (const auto& [name, bytes] : contents) {
    hash.add("\n" + name + " " + std::to_string(bytes.size()) + "\n");
    hash.add(bytes);
  }
  const fs::path folder = own_ / "programs" / hash.hex().substr(0, 32);
  const auto is_stored = [](const fs::path& file) {  // also marks the file as recently used
    std::error_code absent;
    fs::last_write_time(file, fs::file_time_type::clock::now(), absent);
    return !absent && has_content(file);
  };
  for (const auto& [name, bytes] : contents)
    if (!is_stored(folder / name)) write_text(folder / name, bytes);
  const fs::path copy = folder / program.filename();
  if (is_stored(copy)) return {true, copy, ""};
  // The copy is made by `cp`. If this process had the file open for writing, a child forked by
  // another thread could inherit the descriptor, and running the program would fail with ETXTBSY.
  const fs::path part = folder / "unfinished";
  const os::Completed copied = run({"cp", program, part});
  if (copied.status != 0) return {false, {}, copied.output};
  fs::rename(part, copy);
  return {true, copy, ""};
}

}  // namespace grader
