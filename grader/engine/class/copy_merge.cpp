// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/copy_merge.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
namespace {

// Throws if the file belongs to another assignment. A file from version 0.5.0 does not name its
// assignment, so the ledger in the file's folder is checked instead.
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
  CopyMerger(const Decisions& copy, const Ledger& ledger, Decisions& decisions)
      : copy_(copy), ledger_(ledger), decisions_(decisions) {
    const std::string own = fs::exists(decisions.file()) ? read_text(decisions.file()) : "";
    for (const fs::path& backup : files_under(decisions.file().parent_path() / "backups")) {
      if (backup.extension() != ".csv") continue;
      const std::string text = read_text(backup);
      is_restoring_ = is_restoring_ || text == own || text == read_text(copy.file());
      for (CsvRow& row : read_csv(text)) backed_up_.push_back(std::move(row));
    }
  }

  UnmergedCells merge() {
    bool has_decision = false;
    for (const std::string& subject : copy_.subjects()) {
      const auto known = ledger_.versions.find(subject);
      merge_row(subject, known == ledger_.versions.end() ? RowHistory() : known->second);
      has_decision = has_decision || copy_.of(subject) != Decision();
    }
    if (!has_decision && !has_cleared_cell_)
      throw UsageError(say("class.merge-empty", copy_.file().string()));
    std::ranges::sort(left_.conflicts);
    std::ranges::sort(left_.withdrawn);
    return left_;
  }

 private:
  // Has the teacher's own decisions.csv held this text in this cell since the copy was made? For
  // results from version 0.5.0, the only evidence is the published rows and the backups. In that
  // version's backups, a row's decisions follow three other cells: the key, the name and the id.
  [[nodiscard]] bool was_ours_before(const std::string& subject, std::size_t column,
                                     const std::string& text) const {
    const std::string name = is_test_id(subject) ? subject : key_mark + subject;
    const auto seen = ledger_.history.last_seen.find(name + "/" + heading_of(column) + "/" + text);
    if (seen != ledger_.history.last_seen.end()) return seen->second >= older_state_;
    for (const CsvRow& row : backed_up_)
      if (row.size() > column + 3 && row[column + 3] == text && (row[0] == name || row[2] == name))
        return true;
    return ledger_.rows.contains(subject) && ledger_.rows.at(subject).decision.cell(column) == text;
  }

  // For a copy that version 0.6.0 of the grader wrote: has the answer or a maximum changed since
  // the cell was filled in? That version counted such changes in a column `revision`.
  [[nodiscard]] bool was_outdated_before(const std::string& subject, std::size_t column) const {
    const auto since = ledger_.history.maximum_since.find(subject);
    const bool has_new_max =
        since != ledger_.history.maximum_since.end() && since->second > older_state_;
    const bool is_revised = decisions_.revision_of(subject) != copy_.revision_of(subject);
    return column == score_column ? is_revised || has_new_max
                                  : is_revised && column >= written_column;
  }

  void merge_row(const std::string& subject, const RowHistory& history) {
    const std::string label = decisions_.label_of(subject);
    const std::vector<EnteredCell> theirs = copy_.entered(subject);
    const std::optional<std::size_t> base = base_of(history, theirs.front().origin);
    const std::vector<std::string>& states = ledger_.history.origins;
    const auto state = std::ranges::find(states, theirs.front().origin);
    older_state_ = state == states.end() ? 0 : static_cast<std::size_t>(state - states.begin());
    if (!base && !is_test_id(subject) && copy_.of(subject) != Decision() && !is_restoring_)
      left_.is_unchecked = true;
    for (std::size_t column = 0; column < theirs.size(); ++column) {
      const std::string& text = theirs[column].text;
      const std::string own = decisions_.of(subject).cell(column);
      const auto list = [&](std::vector<std::string>& lines, const char* id) {
        lines.push_back(one_line(say(id, label, heading_of(column), text, own)));
      };
      const bool is_cleared = text.empty() && base && !history[*base].cell(column).text.empty();
      has_cleared_cell_ = has_cleared_cell_ || is_cleared;
      if (text == own || (text.empty() && !is_cleared)) continue;
      bool was_ours = !base && was_ours_before(subject, column, text);
      for (std::size_t since = base.value_or(0); since < history.size(); ++since)
        was_ours = was_ours || history[since].cell(column).text == text;
      if (is_cleared)
        list(left_.conflicts, "class.merge-cleared");
      else if (was_ours && !is_restoring_)
        list(left_.withdrawn, "class.merge-cell");
      else if (!base && was_outdated_before(subject, column))
        list(left_.conflicts, "class.merge-outdated");
      else if (own.empty())
        decisions_.take(subject, column, theirs[column]);
      else
        list(left_.conflicts, "class.merge-conflict");
    }
  }

  const Decisions& copy_;
  const Ledger& ledger_;
  Decisions& decisions_;
  // Version 0.6.0 numbered the successive states of decisions.csv (OlderHistory in ledger.hpp). If
  // that version wrote the copy, this is the number of the state that the row being merged was
  // copied from. Otherwise it is 0.
  std::size_t older_state_ = 0;
  CsvTable backed_up_;
  bool is_restoring_ = false;
  bool has_cleared_cell_ = false;
  UnmergedCells left_;
};

}  // namespace

UnmergedCells merge_copy(const Decisions& copy, const Ledger& ledger, Decisions& decisions) {
  if (!copy.names_assignment(ledger.assignment)) require_own_folder(copy.file(), decisions.lab());
  return CopyMerger(copy, ledger, decisions).merge();
}

}  // namespace grader
