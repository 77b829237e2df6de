// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Implements update_clone() of update.hpp. It first prepares every file in a scratch folder, and
// then renames the files into place. If it is interrupted, each file is entirely old or entirely
// new.
#include <grader/course/catalogue.hpp>
#include <grader/course/manifest.hpp>
#include <grader/course/starters/starter_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/clone.hpp>
#include <grader/engine/handout/merge.hpp>
#include <grader/engine/handout/update.hpp>
#include <grader/engine/os/file_lock.hpp>
#include <grader/report/told.hpp>

#include <csignal>

namespace grader {
namespace fs = std::filesystem;
namespace {

// Blocks Ctrl-C and similar signals while it lives, because a half-updated grader might not build.
class DeferredSignals {
 public:
  DeferredSignals() {
    sigset_t stops;
    sigemptyset(&stops);
    for (const int number : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&stops, number);
    pthread_sigmask(SIG_BLOCK, &stops, &before_);
  }
  ~DeferredSignals() { pthread_sigmask(SIG_SETMASK, &before_, nullptr); }
  DeferredSignals(const DeferredSignals&) = delete;
  DeferredSignals& operator=(const DeferredSignals&) = delete;

 private:
  sigset_t before_{};
};

std::optional<std::string> text_if_file(const fs::path& file) {
  if (!fs::is_regular_file(file)) return std::nullopt;
  return read_text(file);
}

bool is_same_text(const std::string& text, const std::optional<std::string>& other) {
  return other && with_lf(text) == with_lf(*other);
}

class CloneUpdater {
 public:
  explicit CloneUpdater(const fs::path& root)
      : root_(root), scratch_(root / update_scratch_folder), clone_(root, scratch_) {
    result_.backup = new_backup_folder(root);
  }

  Update run(const std::string& from) {
    const FetchedCourse course = clone_.fetch(from);
    result_.source = course.address;
    const Clone::Paths changed = clone_.changed_paths(course.base, course.commit);
    history_ = clone_.starter_history(course.commit);
    // Examine all starter files, even those that this update does not change. After an earlier
    // plain `git pull`, the learner's versions may still have outdated contracts (comments).
    Clone::Paths paths = changed;
    for (const auto& [path, versions] : history_) paths.insert(path);
    clone_.export_files(course.base, paths, scratch_ / "was");
    clone_.export_files(course.commit, paths, scratch_ / "comes");
    const bool is_newer = course.base != course.commit;
    for (const std::string& path : paths) decide(path, changed.contains(path));
    if (is_newer) result_.has_committed_work = clone_.commit_work();

    const DeferredSignals deferred;
    for (const std::string& path : going_) remove(path);
    for (const std::string& path : coming_) place(path);
    if (is_newer) clone_.commit_merge(course.commit, changed);
    fs::remove_all(scratch_);
    return std::move(result_);
  }

 private:
  void decide(const std::string& path, bool is_changed) {
    const auto mine = text_if_file(root_ / path);
    const auto was = text_if_file(scratch_ / "was" / path);
    const auto comes = text_if_file(scratch_ / "comes" / path);
    if (!comes) {  // removed from the course; kept if the learner has edited it
      if (mine && is_same_text(*mine, was)) going_.push_back(path);
    } else if (!mine || is_same_text(*mine, was)) {
      if (!is_changed) return;
      if (is_learners_file(path)) sync_to_disk(scratch_ / "comes" / path);
      coming_.push_back(path);
    } else if (!is_same_text(*mine, comes)) {
      if (is_learners_file(path)) return merge_learners(path, *mine, was, *comes);
      if (is_changed) merge_courses(path, *mine, was, *comes);
    }
  }

  void merge_learners(const std::string& path, const std::string& mine,
                      const std::optional<std::string>& was, const std::string& comes) {
    if (has("\n" + mine, "\n<<<<<<< ") && has(mine, "\n>>>>>>> "))
      throw UsageError(say("update.markers", path));
    // If the old course had no such file (`was` is empty), the learner created a file of the same
    // name. The learner's file then stays as it is.
    MergedSource merged{mine, false};
    if (was) {
      std::vector<std::string> older = {*was};
      for (const std::string& id : history_[path]) older.push_back(clone_.text_of(id));
      merged = merge_starter(scratch_, mine, older, comes);
    }
    if (!merged.is_complete) {
      write_text(root_ / newer_starters_folder / path, comes);
      result_.conflicts.push_back({path, std::string(newer_starters_folder) + "/" + path, true});
    }
    if (merged.text == mine) return;
    prepare(path, mine, merged.text);
    result_.merged.push_back(path);
  }

  void merge_courses(const std::string& path, const std::string& mine,
                     const std::optional<std::string>& was, const std::string& comes) {
    const auto merged = was ? merge_lines(scratch_, with_lf(mine), *was, comes) : std::nullopt;
    prepare(path, mine, merged.value_or(comes));
    if (!merged) note_replaced(path);
  }

  void prepare(const std::string& path, const std::string& mine, const std::string& text) {
    write_synced(result_.backup / path, mine);
    const fs::path file = scratch_ / "comes" / path;
    const fs::perms permissions = fs::status(file).permissions();
    write_synced(file, text);
    fs::permissions(file, permissions);
    coming_.push_back(path);
  }

  void note_replaced(const fs::path& path) {
    const fs::path other = (result_.backup / path).lexically_relative(root_);
    result_.conflicts.push_back({path.generic_string(), other.generic_string(), false});
  }

  void remove(const std::string& path) {
    fs::remove(root_ / path);
    ++result_.removed;
    std::error_code not_empty;
    for (fs::path folder = fs::path(path).parent_path(); !folder.empty();
         folder = folder.parent_path())
      if (fs::is_symlink(root_ / folder) || !fs::remove(root_ / folder, not_empty)) break;
  }

  // The learner may have a folder where the course needs a file, or the other way round.
  void clear_way(const fs::path& path) {
    fs::path part;
    for (const fs::path& name : path) {
      part /= name;
      if (!fs::exists(fs::symlink_status(root_ / part))) return;
      if (part == path ? fs::is_regular_file(root_ / part) : fs::is_directory(root_ / part))
        continue;
      fs::create_directories((result_.backup / part).parent_path());
      fs::rename(root_ / part, result_.backup / part);
      note_replaced(part);
    }
  }

  void place(const std::string& path) {
    clear_way(path);
    ++(fs::exists(root_ / path) ? result_.changed : result_.added);
    fs::create_directories((root_ / path).parent_path());
    fs::rename(scratch_ / "comes" / path, root_ / path);
  }

  const fs::path root_;
  const fs::path scratch_;
  Clone clone_;
  std::map<std::string, std::vector<std::string>> history_;
  std::vector<std::string> going_;
  std::vector<std::string> coming_;  // the files that are ready in the scratch folder's comes/
  Update result_;
};

}  // namespace

Update update_clone(const fs::path& root, const std::string& from) {
  std::error_code unwritable;  // ignored: the first write reports the problem
  fs::create_directories(root / ".grader", unwritable);
  const FileLock lock(root / ".grader/update.lock");
  fs::remove_all(root / update_scratch_folder);
  return CloneUpdater(root).run(from);
}

}  // namespace grader
