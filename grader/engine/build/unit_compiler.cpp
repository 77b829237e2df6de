// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/build/unit_compiler.hpp>
#include <grader/engine/os/workers.hpp>

#include <algorithm>
#include <set>

namespace grader {
namespace {

// A task gets its own precompiled header only if its headers are at least this many bytes larger
// than those that all tasks share. With fewer, precompiling would save no noticeable time.
constexpr std::size_t precompiled_bytes_min = 40'000;

std::size_t bytes_of_sources(const SourceList& files) {
  std::size_t bytes = 0;
  for (const SourceFile* file : files) bytes += file->text.size();
  return bytes;
}

}  // namespace

UnitCompiler::UnitCompiler(const Course& course, const TestBuild& options, const Progress& progress,
                           const BuildFolder* folder, const ObjectStore& store)
    : options_(options),
      progress_(progress),
      folder_(folder),
      store_(store),
      header_errors_(course.root, store) {}

void UnitCompiler::add_precompiling(const std::vector<const Unit*>& units,
                                    std::vector<BuildJob>& jobs) const {
  std::map<std::string, int> users;
  for (const Unit* unit : units) {
    const bool has_own = unit->task != nullptr && options_.is_repeated &&
                         bytes_of_sources(unit->task->closure) >=
                             bytes_of_sources(unit->base->closure) + precompiled_bytes_min;
    const Prelude* const prelude = has_own ? unit->task : unit->base;
    // Precompile a prelude only if it will be used at least twice. A unit of tests, or a unit that
    // edits affect, counts as two uses, because it is likely to be compiled again.
    const int before = users[prelude->key];
    users[prelude->key] += unit->sees_task || unit->kind == UnitKind::tests ? 2 : 1;
    if (before < 2 && users[prelude->key] >= 2)
      jobs.emplace_back([this, prelude] { store_.precompile(*prelude); });
  }
}

void UnitCompiler::compile(const std::list<Draft>& drafts) {
  std::vector<const Unit*> missing;
  std::set<std::string> targets;
  for (const Draft& draft : drafts) {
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
  // Start the largest units first, so that the workers finish at about the same time. Units that
  // have to wait for a task's precompiled header go last.
  std::stable_sort(missing.begin(), missing.end(), [](const Unit* a, const Unit* b) {
    return std::pair(a->task == nullptr, bytes_of_sources(a->files)) >
           std::pair(b->task == nullptr, bytes_of_sources(b->files));
  });
  std::vector<BuildJob> jobs;
  if (folder_ != nullptr && !folder_->is_current && !libraries_) {
    jobs.emplace_back([&] {
      libraries_ = folder_->build_together({targets.begin(), targets.end()}, options_.jobs);
      if (libraries_->is_ok) built_targets_ = targets;
    });
  }
  add_precompiling(missing, jobs);
  for (const Unit* unit : missing)
    jobs.emplace_back([this, unit] { objects_.at(unit->key) = compile_one(*unit); });
  run_jobs(jobs);
}

Artifact UnitCompiler::compile_one(const Unit& unit) {
  if (const auto output = header_errors_.failure_of(unit)) return {false, {}, *output};
  Artifact object = store_.compile(unit);
  if (object.is_ok || options_.is_preview) return object;
  if (const auto error = header_errors_.note(object.output); error && options_.tells_errors) {
    const std::lock_guard lock(progress_mutex_);
    progress_("error", jobs_done_, jobs_known_, error->line);
  }
  return object;
}

const Built* UnitCompiler::failed_libraries() const {
  return libraries_ && !libraries_->is_ok ? &*libraries_ : nullptr;
}

void UnitCompiler::run_jobs(const std::vector<BuildJob>& jobs) {
  jobs_known_ += static_cast<int>(jobs.size());
  os::run_on_workers(options_.jobs, jobs.size(), [&](std::size_t i) {
    jobs[i]();
    const std::lock_guard lock(progress_mutex_);
    progress_("build", ++jobs_done_, jobs_known_, "");
  });
}

}  // namespace grader
