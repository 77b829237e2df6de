// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/built_libraries.hpp>
#include <grader/engine/build/test_programs.hpp>
#include <grader/engine/build/unit_compiler.hpp>

#include <algorithm>
#include <list>
#include <utility>

namespace grader {
namespace fs = std::filesystem;
namespace {

class TestPrograms {
 public:
  TestPrograms(const Course& course, const TestBuild& options, const Progress& progress,
               const BuildFolder* folder)
      : course_(course),
        options_(options),
        folder_(folder),
        path_(build_folder(course.root, options.sanitize)),
        store_(path_, options),
        drafter_(course, options, store_),
        compiler_(course, options, progress, folder, store_) {}

  BuildResult build(std::vector<WantedTest> tests);
  const std::set<std::string>& built_targets() const { return compiler_.built_targets(); }

 private:
  void check_headers();
  bool sort_out_failures(Draft& draft);
  std::vector<Unit> second_units(const Draft& draft) const;
  void link(Draft& draft);
  void conclude(Draft& draft, std::list<Draft>& again);
  void fail(const SourceFile* file, const std::string& output);
  void point_to(const std::string& target, const fs::path& program) const;

  const Course& course_;
  const TestBuild& options_;
  const BuildFolder* folder_;  // null for a variant
  fs::path path_;
  ObjectStore store_;
  Drafter drafter_;
  UnitCompiler compiler_;
  std::list<Draft> drafts_;
  std::map<const SourceFile*, Built> outcomes_;
};

void TestPrograms::fail(const SourceFile* file, const std::string& output) {
  outcomes_[file].output = output;
}

// Checks the syntax of each header in `checked_headers` that a draft (a planned program) does not
// include. If such a header has an error, all tests of the draft fail with that error.
void TestPrograms::check_headers() {
  drafts_.remove_if([&](Draft& draft) {
    drafter_.plan(draft);
    for (const fs::path& header : options_.checked_headers) {
      const auto unit = draft.planner->unit_of_unused(draft.flavour, header, draft.units);
      if (!unit) continue;
      const auto checked = store_.check_syntax(*unit, "#include \"" + header.string() + "\"\n");
      if (checked.status == 0) continue;
      for (const SourceFile* file : draft.files) fail(file, checked.output);
      return true;
    }
    return false;
  });
}

// Returns true if all units have compiled. Otherwise it prepares the next attempt: a failed unit of
// several files is split, and the tests that need a failed single file are marked as failed. Given
// code is handled before tests. An error in a learner's header usually breaks the given code too,
// and then the test files need not be compiled one by one just to find the same error.
bool TestPrograms::sort_out_failures(Draft& draft) {
  for (const bool is_given : {true, false}) {
    bool is_whole = true;
    for (const Unit& unit : draft.units) {
      const Artifact& object = compiler_.object_of(unit);
      if (object.is_ok || unit.kind == UnitKind::includes) continue;
      if ((unit.kind != UnitKind::tests) != is_given) continue;
      is_whole = false;
      const SourceFile* const first = unit.files.front();
      if (!options_.short_cuts.test.empty()) {  // a preview retries without short cuts
        for (const SourceFile* file : std::exchange(draft.files, {})) fail(file, object.output);
        return false;
      }
      if (draft.planner->retry_without_overlay(draft.flavour, unit)) continue;
      drafter_.join_less(unit);
      if (unit.files.size() > 1) {
        // The course's own tests should compile when joined into one unit. Log the failure, so that
        // ./test finds it in this folder and fails.
        if (!draft.is_learners && options_.variant.empty())
          write_text(path_ / "unjoined" / (unit.key + ".log"), object.output);
        continue;
      }
      const bool is_of_all = unit.kind == UnitKind::added || is_listed(draft.helpers, first);
      std::erase_if(draft.files, [&](const SourceFile* file) {
        SourceList own = draft.helpers;
        own.push_back(file);
        const bool is_hit = is_of_all || file == first ||
                            is_listed(draft.planner->given_for(draft.flavour, own), first);
        if (is_hit) fail(file, object.output);
        return is_hit;
      });
    }
    if (!is_whole) return false;
  }
  return true;
}

// Suppose that a function in a learner's header lacks `inline`. The program links as long as only
// one unit includes that header, so the mistake would first show up in a later task. This function
// returns a second unit that includes the header, so that the linker reports the duplicate now. The
// second unit is slow to compile, because at -O0 GCC generates every coroutine of a header, used or
// not. It is therefore returned only if a header seems to have such a function.
std::vector<Unit> TestPrograms::second_units(const Draft& draft) const {
  const auto is_suspect = [&](const Unit* unit) {
    return store_.has_strong_symbol_of_header(*unit, compiler_.object_of(*unit).file);
  };
  std::map<UnitKind, std::vector<const Unit*>> edited;
  for (const Unit& unit : draft.units)
    if (unit.sees_task) edited[unit.kind].push_back(&unit);
  std::vector<Unit> seconds;
  for (const Unit* of_given : edited[UnitKind::includes])
    if (std::ranges::any_of(edited[UnitKind::given], is_suspect)) seconds.push_back(*of_given);
  const std::vector<const Unit*>& tests = edited[UnitKind::tests];
  if (draft.is_learners && draft.has_several_files && tests.size() == 1 && is_suspect(tests[0])) {
    Unit& second = seconds.emplace_back(*tests[0]);
    second.kind = UnitKind::includes;
    second.key += "-includes";
  }
  return seconds;
}

void TestPrograms::link(Draft& draft) {
  std::vector<std::string> objects;
  std::vector<std::string> archived;
  // If several units define the same inline function, the linker keeps the first definition. Units
  // that were compiled with the standard library's assertions go first, so that theirs is kept.
  std::ranges::stable_partition(draft.units, &Unit::checks_library);
  for (const Unit& unit : draft.units)
    if (unit.kind != UnitKind::includes)
      (unit.kind == UnitKind::added ? archived : objects).push_back(compiler_.object_of(unit).file);
  for (const Unit& second : second_units(draft))
    if (const Artifact object = store_.compile(second); object.is_ok)
      objects.push_back(object.file);
  draft.program = store_.link(draft.name, draft.units.front().toolchain->recipe, objects, archived);
}

void TestPrograms::conclude(Draft& draft, std::list<Draft>& again) {
  // The task's prelude may declare what only an extra defines, such as an extern template.
  if (!draft.program.is_ok && draft.lacks_extras) {
    again.emplace_back(draft).needs_extras = true;
    return;
  }
  for (const SourceFile* file : draft.files) {
    if (draft.program.is_ok) {
      Built& built = outcomes_[file];
      built.is_ok = true;
      built.program = draft.program.file;
      for (const std::string& word : draft.units.front().toolchain->recipe.link)
        if (has(fs::path(word).filename().string(), "testkit") || has(word, "/testkit_runner.dir/"))
          built.testkit_libraries.push_back(word);
      for (const Unit& unit : draft.units) {
        if (unit.kind == UnitKind::includes) continue;
        const bool is_judged = unit.kind != UnitKind::given || unit.sees_task;
        (is_judged ? built.judged_objects : built.other_objects)
            .push_back(compiler_.object_of(unit).file);
        if (is_listed(unit.files, file)) built.command = store_.command_for(unit);
      }
    } else if (draft.files.size() == 1) {
      fail(file, draft.program.output);
    } else if (drafter_.is_wanted(file)) {
      // The link failed. Retry with one program per test file, because some of those may link.
      again.push_back(draft);
      again.back().files = {file};
    }
  }
}

// Keeps a link in bin/ to the newest program of each name, for debuggers and for running by hand.
void TestPrograms::point_to(const std::string& target, const fs::path& program) const {
  const fs::path link = path_ / (options_.wants_variables ? "bin/debug" : "bin") / target;
  std::error_code ignored;
  if (fs::read_symlink(link, ignored) == program) return;
  fs::create_directories(link.parent_path());
  fs::remove(link, ignored);
  fs::create_symlink(program, link, ignored);
  if (ignored) fs::copy_file(program, link);  // the file system has no symbolic links
}

BuildResult TestPrograms::build(std::vector<WantedTest> tests) {
  if (folder_ != nullptr) store_.forget_unfinished();
  if (options_.takes_cheapest) tests = drafter_.cheapest(tests);
  drafts_ = drafter_.draft(tests);
  if (!options_.checked_headers.empty()) check_headers();
  while (!drafts_.empty()) {
    for (Draft& draft : drafts_) drafter_.plan(draft);
    compiler_.compile(drafts_);
    if (compiler_.failed_libraries() != nullptr) break;
    std::list<Draft> again;
    for (auto at = drafts_.begin(); at != drafts_.end();) {
      const auto draft = at++;
      if (!sort_out_failures(*draft)) again.splice(again.end(), drafts_, draft);
    }
    std::vector<BuildJob> links;
    for (Draft& draft : drafts_) links.emplace_back([this, &draft] { link(draft); });
    compiler_.run_jobs(links);
    for (Draft& draft : drafts_) conclude(draft, again);
    again.remove_if([](const Draft& draft) { return draft.files.empty(); });
    drafts_ = std::move(again);
  }
  BuildResult result;
  for (const auto& [test, code] : tests) {
    const SourceFile* const file = drafter_.file_of(*test);
    Built& built = result.programs[test->id];
    const Built* const libraries = compiler_.failed_libraries();
    built = libraries != nullptr ? *libraries : outcomes_[file];
    if (file == nullptr) built.trouble = say("variant.no-source", test->id);
    if (!built.is_ok && built.trouble.empty())
      built.trouble = trouble_of_build(course_.root, built.output, options_.sandbox);
    if (file == nullptr || !built.is_ok || folder_ == nullptr || options_.is_preview) continue;
    std::string name = program_name(course_.lab_of(course_.task_of(*test)), *test, code);
    if (counts_work(*file) && !options_.wants_variables) name += "_counted";
    point_to(name, built.program);
  }
  if (folder_ != nullptr && store_.has_grown() && !options_.is_preview) store_.trim(options_.began);
  return result;
}

}  // namespace

std::string program_name(const Lab& lab, const Test& test, Code code) {
  const char* const open = test.is_own() ? "own" : "public";
  return "patina_" + lab.id + "_" + std::string(to_string(code)) + "_" + test.task + "_" +
         (test.is_hidden ? "hidden" : open) + "_" + std::string(to_string(test.flavour));
}

BuildResult build_tests(const Course& course, const std::vector<WantedTest>& tests,
                        const TestBuild& options, const Progress& progress) {
  if (tests.empty()) return {};
  if (!options.variant.empty())
    return TestPrograms(course, options, progress, nullptr).build(tests);
  const BuiltLibraries libraries(course, tests, options);
  const auto build_programs = [&](const BuildFolder& folder) {
    TestPrograms programs(course, options, progress, &folder);
    BuildResult result = programs.build(tests);
    libraries.note(programs.built_targets());
    return result;
  };
  return in_build_folder(course.root, build_folder(options.sanitize), options.sandbox, progress,
                         build_programs, [&] { return libraries.are_current(); });
}

}  // namespace grader
