// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/copy_merge.hpp>
#include <grader/engine/class/ledger.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
namespace {

bool is_backup_in(const fs::path& folder, const fs::path& file) {
  if (!fs::is_regular_file(file)) return false;
  const std::string text = read_text(file);
  return std::ranges::any_of(files_under(folder / "backups"),
                             [&](const fs::path& backup) { return read_text(backup) == text; });
}

// A file of version 0.5.0 does not name its assignment, but the folder that it belongs to does.
void require_own_folder(const fs::path& file, const Lab& lab) {
  const fs::path path = fs::canonical(file);
  const bool is_backup = path.parent_path().filename() == "backups";
  if (!is_backup && path.filename() != "decisions.csv") return;
  const fs::path folder = is_backup ? path.parent_path().parent_path() : path.parent_path();
  if (has_ledger(folder) && is_ledger_of_other(folder, lab))
    throw UsageError(say("class.merge-other-folder", file.string(), lab.id));
}

class CopyMerger {
 public:
  CopyMerger(const Decisions& copy, const DecisionHistory& history, Decisions& decisions)
      : copy_(copy),
        history_(history),
        decisions_(decisions),
        state_(history.state_of(copy.origins())),
        is_restoring_(is_backup_in(decisions.file().parent_path(), copy.file()) ||
                      is_backup_in(decisions.file().parent_path(), decisions.file())) {}

  UnmergedCells merge() {
    for (const auto& [key, learner] : decisions_.learners()) merge_row(key, learner.label());
    for (const std::string& test : copy_.dropped()) {
      if (decisions_.dropped().contains(test)) continue;
      if (is_withdrawn(test, "decision", "drop"))
        left_.withdrawn.push_back(say("class.merge-cell", test, "decision", "drop"));
      else
        decisions_.drop(test);
    }
    std::ranges::sort(left_.conflicts);
    std::ranges::sort(left_.withdrawn);
    left_.is_of_unknown_origin = copy_.origins().empty() && !is_restoring_;
    return left_;
  }

 private:
  [[nodiscard]] bool is_withdrawn(const std::string& subject, const std::string& heading,
                                  const std::string& text) const {
    return !is_restoring_ && history_.had(subject, heading, text, state_);
  }

  [[nodiscard]] bool is_outdated(const std::string& key, const std::string& heading) const {
    const auto since = history_.maximum_since.find(key);
    if (heading == "score" && since != history_.maximum_since.end() && since->second > state_)
      return true;
    return heading != "decision" && decisions_.revision_of(key) != copy_.revision_of(key);
  }

  void merge_row(const std::string& key, const std::string& label) {
    const auto ours = decisions_.cells_of(key);
    const auto theirs = copy_.cells_of(key);
    for (std::size_t i = 0; i < ours.size(); ++i) {
      const auto& [heading, text] = theirs[i];
      const std::string& own = ours[i].second;
      if (text.empty() || text == own) continue;
      if (is_withdrawn(key_mark + key, heading, text))
        left_.withdrawn.push_back(one_line(say("class.merge-cell", label, heading, text)));
      else if (is_outdated(key, heading))
        left_.conflicts.push_back(one_line(say("class.merge-outdated", label, heading, text)));
      else if (own.empty())
        decisions_.set(key, heading, text);
      else
        left_.conflicts.push_back(one_line(say("class.merge-conflict", label, heading, own, text)));
    }
  }

  const Decisions& copy_;
  const DecisionHistory& history_;
  Decisions& decisions_;
  const std::size_t state_;  // in which the copy was made
  const bool is_restoring_;
  UnmergedCells left_;
};

}  // namespace

UnmergedCells merge_copy(const Decisions& copy, const DecisionHistory& history,
                         Decisions& decisions) {
  history.require_own(copy.origins(), copy.file());
  if (copy.origins().empty()) require_own_folder(copy.file(), decisions.lab());
  const auto is_open = [&](const auto& learner) { return copy.of(learner.first) == Decision(); };
  if (copy.dropped().empty() && std::ranges::all_of(decisions.learners(), is_open))
    throw UsageError(say("class.merge-empty", copy.file().string()));
  return CopyMerger(copy, history, decisions).merge();
}

}  // namespace grader
