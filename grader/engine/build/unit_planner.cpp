// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/build/preview_build.hpp>
#include <grader/engine/build/unit_planner.hpp>

#include <algorithm>
#include <utility>

namespace grader {
namespace fs = std::filesystem;
namespace {

// The most bytes of test sources in one unit. At this size the compiler needs about a gigabyte, and
// a lab still has enough units for several processors.
constexpr std::size_t joined_bytes_max = 160'000;

std::vector<fs::path> entries_of(const fs::path& folder) {
  std::vector<fs::path> entries;
  std::error_code absent;
  for (const auto& entry : fs::directory_iterator(folder, absent)) entries.push_back(entry.path());
  std::sort(entries.begin(), entries.end());
  return entries;
}

void append_sources(SourceList& to, const SourceList& more) {
  to.insert(to.end(), more.begin(), more.end());
}

std::string folder_of_source(const SourceFile& file) {
  return file.path.substr(0, file.path.rfind('/'));
}

Tree tree_of_code(Code code) {
  return code == Code::solutions_on_solutions ? Tree::solutions : Tree::labs;
}

// Tests of optional (stretch) tasks never share a unit with tests of core tasks. A run of just the
// core tasks can then reuse units from a run of the whole lab, and vice versa.
bool is_stretch_test(const Course& course, const Lab& lab, Flavour flavour,
                     const SourceFile& file) {
  return std::ranges::any_of(lab.tasks, [&, folder = folder_of_source(file)](const Task& task) {
    return !task.is_core && (folder == test_folder(course, task, false, flavour) ||
                             folder == test_folder(course, task, true, flavour));
  });
}

}  // namespace

fs::path test_folder(const Course& course, const Task& task, bool is_hidden, Flavour flavour) {
  const std::string& lab = course.lab_of(task).folder;
  const fs::path folder =
      (is_hidden ? course.root / "grader/hidden" / lab : course.root / "labs" / lab / "tests") /
      task.id;
  return flavour == Flavour::plain ? folder : folder / to_string(flavour);
}

UnitPlanner::UnitPlanner(const Course& course, const Lab& lab, const Task* task, Code code,
                         const TestBuild& options, SourceFiles& files)
    : course_(course), lab_(lab), task_(task), code_(code), options_(options), files_(files) {
  find_given();
  find_edited();
}

SourceList UnitPlanner::files_in(const fs::path& folder) {
  SourceList found;
  for (const fs::path& path : entries_of(folder)) {
    if (path.extension() != ".cpp" || path.filename().string().starts_with('.')) continue;
    if (const SourceFile* file = files_.find(path.string())) found.push_back(file);
  }
  return found;
}

void UnitPlanner::find_given() {
  subjects_ = files_in(course_.root / "labs" / lab_.folder / "tests");
  for (const Lab& lab : course_.labs) {
    if (lab.id > lab_.id) break;
    for (const char* part : {"given", "server"})
      for (const fs::path& room : entries_of(course_.root / "labs" / lab.folder / part))
        if (room.filename() != "tests") append_sources(given_, files_in(room));
  }
  const fs::path testkit = course_.root / "grader/testkit";
  if (!given_.empty())  // these parts of the testkit call given code
    for (const char* room : {"mvcc", "cluster"}) append_sources(given_, files_in(testkit / room));
  if (task_ == nullptr || task_->is_project)
    for (const char* room : {"attack", "store"}) append_sources(given_, files_in(testkit / room));
}

void UnitPlanner::find_edited() {
  const fs::path tree = course_.root / to_string(tree_of_code(code_));
  for (const Lab& lab : course_.labs) {
    if (lab.id > lab_.id) break;
    for (const fs::path& path : files_under(tree / lab.folder / "src")) {
      if (task_ != nullptr && lab.id == lab_.id) edited_.insert(path.string());
      if (path.extension() != ".cpp" || path.filename().string().starts_with('.')) continue;
      if (const SourceFile* file = files_.find(path.string())) added_.push_back(file);
    }
  }
  for (const Task& other : lab_.tasks)
    for (const std::string& file : other.files)
      if (&other != task_) edited_.erase((tree / lab_.folder / file).string());
  for (const fs::path& folder : {options_.variant, options_.short_cuts.declarations})
    for (const fs::path& path : files_under(folder)) edited_.insert(path.string());
  for (const fs::path& path : options_.short_cuts.definitions) edited_.insert(path.string());
}

Toolchain& UnitPlanner::toolchain(Flavour flavour, bool has_overlay) {
  const std::pair key(flavour, has_overlay);
  if (const auto found = toolchains_.find(key); found != toolchains_.end()) return found->second;
  Recipe recipe = read_recipe(course_.root, options_.sanitize, lab_, tree_of_code(code_), flavour);
  if (task_ == nullptr) use_given_libraries(course_.root, options_.sanitize, lab_, recipe);
  recipe.data_files = data_files(tree_of_code(code_));
  std::vector<std::string>& words = recipe.compile.arguments;
  if (has_overlay && code_ == Code::labs_on_auto) {
    const fs::path overlay = recipe.compile.folder / "overlay" / lab_.folder / task_->id;
    words.insert(words.begin() + 1, "-I" + overlay.string());
  }
  if (!options_.short_cuts.declarations.empty())
    words.insert(words.begin() + 1, "-I" + options_.short_cuts.declarations.string());
  if (!options_.variant.empty()) {
    words.insert(words.begin() + 1, "-I" + options_.variant.string());
    words.emplace_back("-Wno-error");  // mutants may cause warnings, as a learner's code may
  }
  // Use DWARF 4. With DWARF 5, addr2line 2.40 attributes a header's code to the unit's .cpp file.
  words.emplace_back("-gdwarf-4");
  words.emplace_back("-g1");  // ObjectStore::command_for raises this for a debugger
  return toolchains_.try_emplace(key, std::move(recipe), files_).first->second;
}

Toolchain& UnitPlanner::counting_toolchain(Flavour flavour) {
  Recipe recipe = toolchain(flavour).recipe;
  std::ranges::copy(recipe.counting, std::back_inserter(recipe.compile.arguments));
  std::ranges::copy(recipe.counting_link, std::back_inserter(recipe.link));
  return counting_toolchains_.try_emplace(flavour, std::move(recipe), files_).first->second;
}

bool UnitPlanner::sees_task(Flavour flavour, const SourceFile& file) {
  if (edited_.empty()) return false;
  const auto [at, is_new] = sees_task_.try_emplace(&file, false);
  if (!is_new) return at->second;
  for (const SourceFile* included : toolchain(flavour).graph.closure({&file}))
    at->second = at->second || edited_.contains(included->path);
  return at->second;
}

SourceList UnitPlanner::given_for(Flavour flavour, const SourceList& tests,
                                  const SourceList& also) {
  IncludeGraph& graph = toolchain(flavour).graph;
  SourceList roots = tests;
  append_sources(roots, also);
  if (flavour != Flavour::compile) append_sources(roots, subjects_);
  for (std::size_t known = 0; known != roots.size() && !given_.empty();) {
    known = roots.size();
    const SourceList closure = graph.closure(roots);
    const std::set<const SourceFile*> reached(closure.begin(), closure.end());
    for (const SourceFile* source : given_) {
      if (reached.contains(source) || source->includes.empty()) continue;
      if (reached.contains(graph.resolve(source, source->includes.front())))
        roots.push_back(source);
    }
  }
  roots.erase(roots.begin(), roots.begin() + static_cast<std::ptrdiff_t>(tests.size()));
  std::sort(roots.begin(), roots.end(), [](auto* a, auto* b) { return a->path < b->path; });
  roots.erase(std::unique(roots.begin(), roots.end()), roots.end());
  return roots;
}

// Returns the given sources for `tests`, plus extras that let other programs reuse the same units.
// A lab's build adds whole folders. A task's build adds the sources for the task's other tests.
// If only some tests run, an extra is dropped if it would make each edit recompile more files.
SourceList UnitPlanner::shared_given_for(Flavour flavour, const SourceList& tests) {
  SourceList wanted;
  if (toolchain(flavour).recipe.has_given) return wanted;
  if (task_ == nullptr) {
    for (SourceList needed = given_for(flavour, tests); needed.size() != wanted.size();) {
      std::set<std::string> rooms;
      for (const SourceFile* source : needed) rooms.insert(folder_of_source(*source));
      wanted = needed;
      for (const SourceFile* source : given_)
        if (rooms.contains(folder_of_source(*source))) needed.push_back(source);
      needed = given_for(flavour, tests, needed);
    }
    return wanted;
  }
  SourceList all = tests;
  for (const bool is_hidden : {false, true})
    append_sources(all, files_in(test_folder(course_, *task_, is_hidden, flavour)));
  wanted = given_for(flavour, all);
  if (tests.size() >= files_in(folder_of_source(*tests.front())).size()) return wanted;
  const auto is_edited = [&](const SourceFile* source) { return sees_task(flavour, *source); };
  std::erase_if(wanted, is_edited);
  const auto edited_with = [&](const SourceList& more) {
    return std::ranges::count_if(given_for(flavour, tests, more), is_edited);
  };
  if (const auto needed = edited_with({}); edited_with(wanted) > needed)
    std::erase_if(wanted, [&](const SourceFile* source) { return edited_with({source}) > needed; });
  return given_for(flavour, tests, wanted);
}

Unit UnitPlanner::unit_of(UnitKind kind, Flavour flavour, SourceList files) {
  if (kind == UnitKind::tests && files.front()->path.ends_with("/plugin.cpp"))
    return plugin_unit(flavour, *files.front());
  const bool is_edited = std::any_of(files.begin(), files.end(),
                                     [&](auto* file) { return sees_task(flavour, *file); });
  // Compile given code that no edit affects as `sim`, so that all flavours but `explore` share it.
  if (kind == UnitKind::given && !is_edited && flavour != Flavour::explore) flavour = Flavour::sim;
  const bool has_prelude = is_edited && kind != UnitKind::added && flavour != Flavour::compile;
  const bool has_overlay = !without_overlay_.contains(files.front());
  const bool is_counted = kind == UnitKind::tests && counts_work(*files.front());
  Toolchain& tools = is_counted ? counting_toolchain(flavour) : toolchain(flavour, has_overlay);
  Unit unit = make_unit(kind, std::move(files), tools, base_prelude(flavour),
                        has_prelude ? &task_prelude(flavour) : nullptr);
  unit.sees_task = is_edited;
  unit.checks_library = is_edited && options_.checks_library;
  if (unit.checks_library) unit.key += "-checked";
  // A compile test is alone in its file, so there are no other tests to leave out.
  if (is_edited && kind == UnitKind::tests && flavour != Flavour::compile)
    keep_only_previewed(options_.short_cuts, unit);
  return unit;
}

// The .cpp file may need the learner's header of another task, but the overlay hides that header.
bool UnitPlanner::retry_without_overlay(Flavour flavour, const Unit& unit) {
  if (unit.kind != UnitKind::added || unit.toolchain != &toolchain(flavour)) return false;
  without_overlay_.insert(unit.files.front());
  return true;
}

// Compares names without extensions, as a preview may have moved a header's code to a .cpp file.
std::optional<Unit> UnitPlanner::unit_of_unused(Flavour flavour, const fs::path& header,
                                                const std::vector<Unit>& units) {
  const auto is_it = [&](const SourceFile* file) {
    const fs::path path = file->path;
    return edited_.contains(file->path) && path.stem() == header.stem();
  };
  for (const Unit& unit : units)
    if (std::ranges::any_of(unit.closure, is_it)) return std::nullopt;
  const SourceFile* const file = files_.find(header.string());
  if (file == nullptr) return std::nullopt;
  return unit_of(UnitKind::includes, flavour, {file});
}

std::vector<SourceList> UnitPlanner::join(UnitKind kind, Flavour flavour, const SourceList& files,
                                          const Joining& joining) {
  std::vector<SourceList> lists;
  std::map<std::string, std::pair<std::size_t, std::size_t>> open;  // group -> {last list, bytes}
  const auto components = toolchain(flavour).graph.components(files, edited_);
  for (const SourceFile* file : files) {
    const bool is_test = kind == UnitKind::tests;
    const bool is_edited = sees_task(flavour, *file);
    const bool is_subject = std::find(subjects_.begin(), subjects_.end(), file) != subjects_.end();
    std::string group = components.at(file);
    if (is_test && task_ == nullptr && is_stretch_test(course_, lab_, flavour, *file))
      group += "stretch ";
    if (joining.alone.contains(file) || is_subject || (is_test && !file->can_be_wrapped))
      group += file->path;
    else if (joining.by_folder.contains(file) || (!is_test && !is_edited))
      group += folder_of_source(*file);
    const auto [at, is_new] = open.try_emplace(group);
    auto& [index, bytes] = at->second;
    if (is_new || (is_test && bytes + file->text.size() > joined_bytes_max)) {
      at->second = {lists.size(), 0};
      lists.emplace_back();
    }
    lists[index].push_back(file);
    bytes += file->text.size();
  }
  return lists;
}

std::vector<Unit> UnitPlanner::plan(Flavour flavour, const SourceList& tests,
                                    const Joining& joining) {
  std::vector<Unit> units;
  for (SourceList& files : join(UnitKind::tests, flavour, tests, joining))
    units.push_back(unit_of(UnitKind::tests, flavour, std::move(files)));
  SourceList given = shared_given_for(flavour, tests);
  const auto is_broken = [&](const SourceFile* one) { return joining.broken.contains(one); };
  if (!joining.has_extras || std::ranges::any_of(given, is_broken))
    given = given_for(flavour, tests);
  for (SourceList& files : join(UnitKind::given, flavour, given, joining))
    units.push_back(unit_of(UnitKind::given, flavour, std::move(files)));
  // A second unit includes the same headers, so a function that lacks `inline` fails to link.
  std::erase_if(given, [&](const SourceFile* file) {
    return !sees_task(flavour, *file) || std::count(subjects_.begin(), subjects_.end(), file) > 0;
  });
  if (!given.empty() && code_ != Code::solutions_on_solutions)
    units.push_back(unit_of(UnitKind::includes, flavour, given));
  for (const fs::path& path : options_.short_cuts.definitions)
    if (const SourceFile* file = files_.find(path.string()))
      units.push_back(unit_of(UnitKind::given, flavour, {file}));
  for (const SourceFile* file : added_) units.push_back(unit_of(UnitKind::added, flavour, {file}));
  return units;
}

}  // namespace grader
