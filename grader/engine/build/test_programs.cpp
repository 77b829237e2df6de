// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/drafts.hpp>
#include <grader/engine/build/test_programs.hpp>
#include <grader/engine/os/workers.hpp>

#include <algorithm>
#include <functional>
#include <list>
#include <mutex>
#include <optional>

namespace grader {
namespace fs = std::filesystem;
namespace {

// Of headers beyond the base prelude. Fewer are read in less time than a learner notices.
constexpr std::size_t precompiled_bytes_min = 40'000;

using BuildJob = std::function<void()>;

std::size_t bytes_of_sources(const SourceList& files) {
  std::size_t bytes = 0;
  for (const SourceFile* file : files) bytes += file->text.size();
  return bytes;
}

class TestPrograms {
 public:
  TestPrograms(const Course& course, const TestBuild& options, const Progress& progress,
               const BuildFolder* folder)
      : course_(course),
        options_(options),
        progress_(progress),
        folder_(folder),
        path_(build_folder(course.root, options.sanitize)),
        store_(path_, options),
        drafter_(course, options, store_) {}

  BuildResult build(const std::vector<WantedTest>& tests);

 private:
  void compile_all();
  void add_precompiling(const std::vector<const Unit*>& units, std::vector<BuildJob>& jobs);
  bool sort_out_failures(Draft& draft);
  std::vector<Unit> second_units(const Draft& draft) const;
  void link(Draft& draft);
  void conclude(Draft& draft, std::list<Draft>& again);
  void fail(const SourceFile* file, const std::string& output);
  void run_jobs(const std::vector<BuildJob>& jobs);
  void point_to(const std::string& target, const fs::path& program) const;

  const Course& course_;
  const TestBuild& options_;
  const Progress& progress_;
  const BuildFolder* folder_;  // null for a variant
  fs::path path_;
  ObjectStore store_;
  Drafter drafter_;
  std::list<Draft> drafts_;
  std::map<std::string, Artifact> objects_;  // by the unit's key
  std::optional<Built> libraries_;
  std::map<const SourceFile*, Built> outcomes_;
  int jobs_done_ = 0;
  int jobs_known_ = 0;
};

void TestPrograms::add_precompiling(const std::vector<const Unit*>& units,
                                    std::vector<BuildJob>& jobs) {
  std::map<std::string, int> users;
  for (const Unit* unit : units) {
    const bool has_own = unit->task != nullptr && options_.is_repeated &&
                         bytes_of_sources(unit->task->closure) >=
                             bytes_of_sources(unit->base->closure) + precompiled_bytes_min;
    const Prelude* const prelude = has_own ? unit->task : unit->base;
    // One given unit that is compiled once does not pay for a precompiled header.
    const int before = users[prelude->key];
    users[prelude->key] += unit->sees_task || unit->kind == UnitKind::tests ? 2 : 1;
    if (before < 2 && users[prelude->key] >= 2)
      jobs.emplace_back([this, prelude] { store_.precompile(*prelude); });
  }
}

void TestPrograms::compile_all() {
  std::vector<const Unit*> missing;
  std::set<std::string> targets;
  for (Draft& draft : drafts_) {
    const Recipe& recipe = draft.planner->toolchain(draft.flavour).recipe;
    targets.insert(recipe.targets.begin(), recipe.targets.end());
    for (const Unit& unit : draft.units) {
      if (!objects_.try_emplace(unit.key).second || unit.kind == UnitKind::includes) continue;
      if (store_.has(unit))
        objects_[unit.key] = store_.compile(unit);
      else
        missing.push_back(&unit);
    }
  }
  // The longest first, so that no processor ends alone; but last what waits for a task's prelude.
  std::stable_sort(missing.begin(), missing.end(), [](const Unit* a, const Unit* b) {
    return std::pair(a->task == nullptr, bytes_of_sources(a->files)) >
           std::pair(b->task == nullptr, bytes_of_sources(b->files));
  });
  std::vector<BuildJob> jobs;
  if (folder_ != nullptr && !libraries_) {
    jobs.emplace_back([&] {
      libraries_ = folder_->build_together({targets.begin(), targets.end()}, options_.jobs);
    });
  }
  add_precompiling(missing, jobs);
  for (const Unit* unit : missing)
    jobs.emplace_back([this, unit] { objects_.at(unit->key) = store_.compile(*unit); });
  run_jobs(jobs);
}

void TestPrograms::fail(const SourceFile* file, const std::string& output) {
  outcomes_[file].output = output;
}

// Returns whether all units have compiled. Given code comes first: where the learner's file has an
// error, it shows there, and no test has to be compiled alone to show it again.
bool TestPrograms::sort_out_failures(Draft& draft) {
  for (const bool is_given : {true, false}) {
    bool is_whole = true;
    for (const Unit& unit : draft.units) {
      const Artifact& object = objects_.at(unit.key);
      if (object.is_ok || unit.kind == UnitKind::includes) continue;
      if ((unit.kind != UnitKind::tests) != is_given) continue;
      is_whole = false;
      const SourceFile* const first = unit.files.front();
      if (draft.planner->retry_without_overlay(draft.flavour, unit)) continue;
      drafter_.join_less(unit);
      if (unit.files.size() > 1) {
        if (!draft.is_learners && options_.variant.empty())  // ours should join: ./test looks here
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

// A function in a learner's header that lacks `inline` links as long as one unit has it, and breaks
// a later task. With a second unit the linker says so now. That unit is not free: at -O0, GCC emits
// every coroutine of a header, used or not. So it is made only if there is such a function.
std::vector<Unit> TestPrograms::second_units(const Draft& draft) const {
  const auto is_suspect = [&](const Unit* unit) {
    return store_.has_strong_symbol_of_header(*unit, objects_.at(unit->key).file);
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
  // Of an inline function that several units have, the linker takes the first.
  std::ranges::stable_partition(draft.units, &Unit::checks_library);
  for (const Unit& unit : draft.units)
    if (unit.kind != UnitKind::includes)
      (unit.kind == UnitKind::added ? archived : objects).push_back(objects_.at(unit.key).file);
  for (const Unit& second : second_units(draft))
    if (const Artifact object = store_.compile(second); object.is_ok)
      objects.push_back(object.file);
  draft.program = store_.link(draft.name, draft.units.front().toolchain->recipe, objects, archived);
}

void TestPrograms::conclude(Draft& draft, std::list<Draft>& again) {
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
            .push_back(objects_.at(unit.key).file);
        if (is_listed(unit.files, file)) built.command = store_.command_for(unit);
      }
    } else if (draft.files.size() == 1) {
      fail(file, draft.program.output);
    } else if (drafter_.is_wanted(file)) {  // the fault may lie in what only some files use
      again.push_back(draft);
      again.back().files = {file};
    }
  }
}

void TestPrograms::run_jobs(const std::vector<BuildJob>& jobs) {
  jobs_known_ += static_cast<int>(jobs.size());
  std::mutex mutex;
  os::run_on_workers(options_.jobs, jobs.size(), [&](std::size_t i) {
    jobs[i]();
    const std::lock_guard lock(mutex);
    progress_("build", ++jobs_done_, jobs_known_, "");
  });
}

// bin/ has the newest program of each name, for a debugger and for people.
void TestPrograms::point_to(const std::string& target, const fs::path& program) const {
  const fs::path link = path_ / (options_.wants_variables ? "bin/debug" : "bin") / target;
  std::error_code ignored;
  if (fs::read_symlink(link, ignored) == program) return;
  fs::create_directories(link.parent_path());
  fs::remove(link, ignored);
  fs::create_symlink(program, link, ignored);
  if (ignored) fs::copy_file(program, link);  // a file system without links
}

BuildResult TestPrograms::build(const std::vector<WantedTest>& tests) {
  if (folder_ != nullptr) store_.forget_unfinished();
  drafts_ = drafter_.draft(tests);
  while (!drafts_.empty()) {
    for (Draft& draft : drafts_) drafter_.plan(draft);
    compile_all();
    if (libraries_ && !libraries_->is_ok) break;
    std::list<Draft> again;
    for (auto at = drafts_.begin(); at != drafts_.end();) {
      const auto draft = at++;
      if (!sort_out_failures(*draft)) again.splice(again.end(), drafts_, draft);
    }
    std::vector<BuildJob> links;
    for (Draft& draft : drafts_) links.emplace_back([this, &draft] { link(draft); });
    run_jobs(links);
    for (Draft& draft : drafts_) conclude(draft, again);
    again.remove_if([](const Draft& draft) { return draft.files.empty(); });
    drafts_ = std::move(again);
  }
  BuildResult result;
  for (const auto& [test, code] : tests) {
    const SourceFile* const file = drafter_.file_of(*test);
    Built& built = result.programs[test->id];
    built = libraries_ && !libraries_->is_ok ? *libraries_ : outcomes_[file];
    if (file == nullptr) built.trouble = say("variant.no-source", test->id);
    if (!built.is_ok && built.trouble.empty())
      built.trouble = trouble_of_build(course_.root, built.output, options_.sandbox);
    if (file == nullptr || !built.is_ok || folder_ == nullptr) continue;
    std::string name = program_name(course_.lab_of(course_.task_of(*test)), *test, code);
    if (counts_work(*file) && !options_.wants_variables) name += "_counted";
    point_to(name, built.program);
  }
  if (folder_ != nullptr) store_.trim(options_.began);
  return result;
}

}  // namespace

BuildResult build_tests(const Course& course, const std::vector<WantedTest>& tests,
                        const TestBuild& options, const Progress& progress) {
  if (tests.empty()) return {};
  if (!options.variant.empty())
    return TestPrograms(course, options, progress, nullptr).build(tests);
  return in_build_folder(course.root, build_folder(options.sanitize), options.sandbox, progress,
                         [&](const BuildFolder& folder) {
                           return TestPrograms(course, options, progress, &folder).build(tests);
                         });
}

}  // namespace grader
