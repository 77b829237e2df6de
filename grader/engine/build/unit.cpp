// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/name_clashes.hpp>
#include <grader/engine/build/short_cuts.hpp>
#include <grader/engine/build/unit.hpp>
#include <grader/engine/os/toolchain.hpp>

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <set>
#include <utility>

namespace grader {
namespace {

std::vector<std::string> include_folders(const CompileCommand& command) {
  std::vector<std::string> folders;
  for (const std::string& word : command.arguments)
    if (word.starts_with("-I")) folders.push_back((command.folder / word.substr(2)).string());
  return folders;
}

// Can this option affect the object file? Include paths (-I) and warnings (-W) are left out of the
// key. Options that begin with "-Wa,", "-Wl," or "-Wp," are kept: they are not warnings, but go to
// the assembler, the linker and the preprocessor.
bool shapes_object(const std::string& word) {
  return !word.starts_with("-I") && !(word.starts_with("-W") && word.find(',') != 3);
}

// Hashes a system header's size and mtime, so that an upgrade of Catch2 or SQLite changes the key.
// A change of compiler is handled elsewhere: it empties the whole build folder.
void add_system_header(const std::string& name, Sha256& hash) {
  static const std::set<std::string> folders = {"/usr/local/include/", "/usr/include/",
                                                os::toolchain_prefix() / "include/"};
  for (const std::string& folder : folders) {
    struct stat about {};
    if (::stat((folder + name).c_str(), &about) == 0)
      hash.add(fmt::format("{} {} {}\n", name, about.st_size, about.st_mtim.tv_sec));
  }
}

// Removes the course's root from a path, so that a copy in another folder gets the same keys.
std::string without_root(const Toolchain& toolchain, const std::string& path) {
  const std::size_t at = path.find(toolchain.root);
  return at == std::string::npos ? path : std::string(path).erase(at, toolchain.root.size());
}

std::string key_of(const Toolchain& toolchain, const std::string& what, const SourceList& closure) {
  Sha256 hash;
  hash.add(what);
  for (const std::string& word : toolchain.recipe.compile.arguments)
    if (shapes_object(word)) hash.add(without_root(toolchain, word) + "\n");
  std::map<std::string_view, const SourceFile*> by_path;
  std::set<std::string_view> libraries;
  for (const SourceFile* file : closure) {
    if (file->path.starts_with(toolchain.overlays)) continue;
    by_path[file->path] = file;
    for (const Include& include : file->includes)
      if (include.name.ends_with(".h") || include.name.starts_with("catch2/"))
        libraries.insert(include.name);
  }
  for (const auto& [path, file] : by_path)
    hash.add(without_root(toolchain, file->path) + " " + file->hash + "\n");
  for (const std::string_view name : libraries) add_system_header(std::string(name), hash);
  return hash.hex().substr(0, 32);
}

std::string include_lines(const SourceList& files) {
  std::string text;
  std::set<std::string> seen;
  for (const SourceFile* file : files)
    for (const Include& include : file->includes)
      if (!include.is_quoted && !include.is_conditional && seen.insert(include.name).second)
        text += "#include <" + include.name + ">\n";
  return text;
}

// Wraps a test file in its namespace. Its #include lines are dropped, because the joined unit
// already has them at the top, outside the namespace.
std::string wrapped_test(const SourceFile& file, const std::vector<std::string>& only_tests) {
  std::string text = "namespace " + test_namespace(file.text) + " {\n";
  text += line_directive(1, file.path);
  for (const std::string& line :
       lines_of(only_tests.empty() ? file.text : with_only_tests(file.text, only_tests)))
    text += (line.starts_with("#include") ? "" : line) + "\n";
  return text + "}\n";
}

}  // namespace

Toolchain::Toolchain(Recipe given, SourceFiles& files)
    : recipe(std::move(given)),
      graph(files, include_folders(recipe.compile)),
      overlays((recipe.compile.folder / "overlay/").string()),
      root((recipe.compile.folder.parent_path().parent_path() / "").string()) {}

Prelude make_prelude(Toolchain& toolchain, const std::vector<std::string>& headers) {
  Prelude prelude;
  prelude.toolchain = &toolchain;
  SourceList roots;
  for (const std::string& name : headers) {
    prelude.text += "#include <" + name + ">\n";
    if (const SourceFile* file = toolchain.graph.resolve(nullptr, {name})) roots.push_back(file);
  }
  prelude.closure = toolchain.graph.closure(roots);
  prelude.key = key_of(toolchain, prelude.text, prelude.closure);
  return prelude;
}

Unit make_unit(UnitKind kind, SourceList files, Toolchain& toolchain, const Prelude& base,
               const Prelude* task) {
  Unit unit;
  unit.kind = kind;
  unit.files = std::move(files);
  unit.toolchain = &toolchain;
  unit.base = &base;
  unit.task = task;
  unit.closure = toolchain.graph.closure(unit.files);
  std::string what = fmt::format("{} {}\n", static_cast<int>(kind), (task ? *task : base).key);
  for (const SourceFile* file : unit.files) what += without_root(toolchain, file->path) + "\n";
  unit.key = key_of(toolchain, what, unit.closure);
  return unit;
}

bool counts_work(const SourceFile& file) {
  return std::ranges::count(file.includes, "testkit/work.hpp", &Include::name) > 0;
}

std::string text_of(const Unit& unit) {
  std::string text;
  // -Wshadow is turned off, because joining puts the headers of several files together. A name in
  // one file's headers may then shadow a name that only another file makes visible.
  if (unit.kind != UnitKind::given)
    text = "#pragma GCC diagnostic ignored \"-Wshadow\"\n" + include_lines(unit.files);
  for (std::size_t i = 0; i < unit.files.size(); ++i) {
    if (unit.kind == UnitKind::given) text += "#include \"" + unit.files[i]->path + "\"\n";
    if (unit.kind == UnitKind::tests) text += wrapped_test(*unit.files[i], unit.only_tests);
  }
  return text;
}

}  // namespace grader
