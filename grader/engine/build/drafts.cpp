// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sources.hpp>
#include <grader/engine/build/drafts.hpp>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
namespace {

// A given source takes about two seconds to compile. Work is postponed only if it is at least this
// many sources, since a small build leaves processors idle, and compiles some files twice.
constexpr std::size_t postponed_sources_min = 5;

}  // namespace

bool is_listed(const SourceList& files, const SourceFile* file) {
  return std::find(files.begin(), files.end(), file) != files.end();
}

UnitPlanner& Drafter::planner_for(const Lab& lab, const Task* task, Code code) {
  return planners_
      .try_emplace({task == nullptr ? lab.id : task->id, code}, course_, lab, task, code, options_,
                   files_)
      .first->second;
}

void Drafter::find_files(const std::vector<WantedTest>& tests) {
  std::set<const Task*> tasks;
  for (const auto& [test, code] : tests) {
    const Task& task = course_.task_of(*test);
    tasks.insert(&task);
    // With the reference, one program may contain all tests of a lab, so scan all of its tasks.
    if (code == Code::solutions_on_solutions)
      for (const Task& other : course_.lab_of(task).tasks) tasks.insert(&other);
  }
  for (const Task* task : tasks)
    for (const SourceTest& source : scan_task_tests(course_, *task).tests)
      with_tests_.insert(file_of_[source.id] = files_.find((course_.root / source.file).string()));
}

std::list<Draft> Drafter::draft(const std::vector<WantedTest>& tests) {
  find_files(tests);
  wanted_.clear();
  is_urgent_ = false;
  std::list<Draft> drafts;
  const bool is_one_task = tests.front().test->task == tests.back().test->task;
  std::map<std::string, std::pair<Draft*, WantedTest>> by_name;
  for (const WantedTest& wanted : tests) {
    const Test& test = *wanted.test;
    const SourceFile* const file = file_of_[test.id];
    if (file == nullptr) continue;
    wanted_.insert(file);
    const Task& task = course_.task_of(test);
    const Lab& lab = course_.lab_of(task);
    const bool is_whole =
        wanted.code == Code::solutions_on_solutions && !is_one_task && !test.is_own();
    std::string name =
        is_whole ? "patina_" + lab.id + "_solutions_" + std::string(to_string(test.flavour))
                 : program_name(lab, test, wanted.code);
    if (counts_work(*file)) name += "_counted";
    Draft*& draft = by_name.try_emplace(name, nullptr, wanted).first->second.first;
    if (draft == nullptr) {
      draft = &drafts.emplace_back();
      draft->planner = &planner_for(lab, is_whole ? nullptr : &task, wanted.code);
      draft->flavour = test.flavour;
      draft->name = name;
      draft->is_learners = wanted.code != Code::solutions_on_solutions;
    }
    if (is_listed(draft->files, file)) continue;
    draft->files.push_back(file);
    SourceList nearby = draft->planner->files_in(fs::path(file->path).parent_path());
    // A learner's own test may need the helper files of the task's public tests, such as a plugin.
    if (test.is_own()) {
      joining_.alone.insert(file);
      const fs::path ours = test_folder(course_, task, false, test.flavour);
      for (const SourceFile* other : draft->planner->files_in(ours)) nearby.push_back(other);
    }
    for (const SourceFile* beside : nearby) {
      draft->has_several_files = draft->has_several_files || beside != file;
      if (!with_tests_.contains(beside) && !is_listed(draft->helpers, beside))
        draft->helpers.push_back(beside);
    }
  }
  // In a preview, two files compile sooner side by side. More files gain from sharing templates.
  if (options_.is_preview && wanted_.size() == 2)
    joining_.alone.insert(wanted_.begin(), wanted_.end());
  if (!options_.is_preview)
    for (auto& [name, entry] : by_name) widen_to_what_is_built(*entry.first, entry.second);
  is_urgent_ =
      options_.is_preview || has_postponed_ || (options_.takes_cheapest && drafts.size() == 1);
  return drafts;
}

SourceList Drafter::missing_given(const std::vector<Unit>& units) const {
  SourceList missing;
  for (const Unit& unit : units)
    if (unit.kind == UnitKind::given && !store_.has(unit))
      missing.insert(missing.end(), unit.files.begin(), unit.files.end());
  return missing;
}

// The units of these files of the draft, with only the given sources that their includes lead to.
std::vector<Unit> Drafter::lean_units(const Draft& draft, const SourceList& files) const {
  Joining lean = joining_;
  lean.has_extras = false;
  return draft.planner->plan(draft.flavour, files, lean);
}

// For each file of these tests, the number of given sources that it needs and the store lacks.
std::map<const SourceFile*, std::size_t> Drafter::missing_counts(
    const std::vector<WantedTest>& tests) {
  std::map<const SourceFile*, std::size_t> counts;
  for (Draft& program : draft(tests)) {
    plan(program);
    const SourceList missing = missing_given(program.units);
    if (missing.empty()) continue;
    for (const SourceFile* file : program.files) {
      SourceList own = program.helpers;
      own.push_back(file);
      std::size_t& count = counts[file];
      for (const SourceFile* source : program.planner->given_for(program.flavour, own))
        if (is_listed(missing, source)) ++count;
      // A preview of this file may have compiled the same sources in smaller units.
      if (count >= postponed_sources_min)
        count = std::min(count, missing_given(lean_units(program, own)).size());
    }
  }
  return counts;
}

std::vector<WantedTest> Drafter::cheapest(const std::vector<WantedTest>& tests) {
  std::vector<WantedTest> open = tests;
  std::erase_if(open, [](const WantedTest& wanted) { return wanted.test->is_hidden; });
  if (open.size() < 2) return tests;
  auto counts = missing_counts(open);
  const auto cost = [&](const WantedTest& wanted) { return counts[file_of(*wanted.test)]; };
  const std::size_t dear_min = cost(std::ranges::min(open, {}, cost)) + postponed_sources_min;
  const auto is_dear = [&](const WantedTest& wanted) { return cost(wanted) >= dear_min; };
  has_postponed_ = std::erase_if(open, is_dear) > 0;
  return has_postponed_ ? open : tests;
}

// If the objects for all test files of the lab or task are already cached, adds all those files to
// the draft. The program is then linked from the cached objects, and nothing has to be compiled.
void Drafter::widen_to_what_is_built(Draft& draft, const WantedTest& first) {
  const auto is_built = [&](UnitPlanner& planner, const std::vector<fs::path>& folders) {
    Draft wider = draft;
    wider.planner = &planner;
    wider.files.clear();
    for (const fs::path& folder : folders)
      for (const SourceFile* file : planner.files_in(folder))
        if (with_tests_.contains(file) && counts_work(*file) == counts_work(*draft.files.front()))
          wider.files.push_back(file);
    for (const SourceFile* file : draft.files)
      if (!is_listed(wider.files, file)) return false;
    plan(wider);
    for (const Unit& unit : wider.units)
      if (unit.kind != UnitKind::includes && !store_.has(unit)) return false;
    draft = wider;
    return true;
  };
  const Task& task = course_.task_of(*first.test);
  const Lab& lab = course_.lab_of(task);
  for (const bool has_stretch : {true, false}) {
    if (draft.is_learners || !options_.variant.empty()) break;
    std::vector<fs::path> folders;
    for (const Task& each : lab.tasks)
      for (const bool is_hidden : {false, true})
        if (each.is_core || has_stretch)
          folders.push_back(test_folder(course_, each, is_hidden, draft.flavour));
    if (is_built(planner_for(lab, nullptr, first.code), folders)) return;
  }
  is_built(*draft.planner, {test_folder(course_, task, first.test->is_hidden, draft.flavour)});
}

void Drafter::plan(Draft& draft) {
  SourceList files = draft.files;
  std::sort(files.begin(), files.end(), [](auto* a, auto* b) { return a->path < b->path; });
  files.insert(files.end(), draft.helpers.begin(), draft.helpers.end());
  joining_.alone.insert(draft.helpers.begin(), draft.helpers.end());
  draft.units = draft.planner->plan(draft.flavour, files, joining_);
  draft.lacks_extras = false;
  if (!is_urgent_ || draft.needs_extras) return;
  const std::size_t missing = missing_given(draft.units).size();
  if (missing < postponed_sources_min) return;
  // The extras let programs share units, but must not hold up the first result.
  std::vector<Unit> units = lean_units(draft, files);
  const std::size_t saved = missing - std::min(missing, missing_given(units).size());
  draft.lacks_extras = saved >= std::max(postponed_sources_min, missing / 3);
  if (draft.lacks_extras) draft.units = std::move(units);
}

void Drafter::join_less(const Unit& unit) {
  if (unit.files.size() == 1) joining_.broken.insert(unit.files.front());
  const bool is_one_folder = fs::path(unit.files.front()->path).parent_path() ==
                             fs::path(unit.files.back()->path).parent_path();
  (is_one_folder ? joining_.alone : joining_.by_folder)
      .insert(unit.files.begin(), unit.files.end());
}

}  // namespace grader
