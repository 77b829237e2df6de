// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The second half of older_ledger.hpp: reads decisions.csv.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/csv.hpp>
#include <grader/engine/class/older_ledger.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
namespace {

class OlderSheet {
 public:
  OlderSheet(fs::path file, const std::string& encoding) : file_(std::move(file)) {
    const CsvRow headings = {"submission", "id", "decision", "score", "remark", "key"};
    try {
      table_ = read_table(file_, encoding, headings, &titles_);
    } catch (const UsageError& error) {
      throw UsageError(say("conversion.bad-sheet", error.what(), file_.string()));
    }
    for (const std::string& heading : headings)
      if (column_in(table_.front(), heading) == table_.front().size())
        refuse(0, say("conversion.no-column", heading));
  }

  void add_to(OlderLedger& ledger) const {
    std::set<std::string> filled;
    for (std::size_t line = 1; line < table_.size(); ++line) {
      if (in_lower_case(cell(line, "decision")) == "drop") {
        ledger.dropped.insert(cell(line, cell(line, "id").empty() ? "submission" : "id"));
        continue;
      }
      OlderRow* const row = row_named(line, ledger);
      OlderRow unknown;
      const OlderCells cells = cells_of(line, row != nullptr ? *row : unknown);
      const bool is_free = row != nullptr && !filled.contains(row->learner.key);
      if (!is_free && !cells.empty()) refuse(line, say("conversion.whose-row"));
      if (!is_free) continue;
      if (!cells.empty()) filled.insert(row->learner.key);
      row->typed = cells;
      // An origin such as "one#3fa2c1.09be47" ends with the last version that the row has seen.
      const std::string origin = in_lower_case(cell(line, "origin of file"));
      if (!origin.empty() && !row->present_versions.empty())
        row->is_in_doubt |=
            !row->present_versions.contains(origin.substr(origin.find_last_of("#.") + 1));
    }
  }

 private:
  [[noreturn]] void refuse(std::size_t line, const std::string& why) const {
    const SheetRow place{older_sheet, titles_.size() + line + 1};
    throw UsageError(say("conversion.bad-sheet", place.text() + ": " + why, file_.string()));
  }

  [[nodiscard]] std::string cell(std::size_t line, const std::string& heading) const {
    const std::size_t column = column_in(table_.front(), heading);
    return column < table_.front().size() ? without_margins(table_[line][column]) : "";
  }

  // Null unless the row names one learner. A spreadsheet may have garbled the id and the name.
  OlderRow* row_named(std::size_t line, OlderLedger& ledger) const {
    const std::string key = cell(line, "key");
    const std::string id = id_in(cell(line, "id"));
    const std::string name = cell(line, "submission");
    std::vector<OlderRow*> named;
    OlderRow* keyed = nullptr;
    for (auto& [known, row] : ledger.rows) {
      if (key == "k" + known) keyed = &row;
      if (id.empty() ? row.learner.name == name : row.learner.id == id) named.push_back(&row);
    }
    if (keyed == nullptr) return named.size() == 1 ? named.front() : nullptr;
    return named.empty() || std::ranges::count(named, keyed) > 0 ? keyed : nullptr;
  }

  // Adds what the teacher's own columns hold to `row.others`.
  OlderCells cells_of(std::size_t line, OlderRow& row) const {
    OlderCells cells;
    for (std::size_t column = 0; column < table_.front().size(); ++column) {
      const std::string heading = in_lower_case(without_margins(table_.front()[column]));
      std::string text = printable(without_margins(table_[line][column]));
      if (text.empty() || has("|submission|id|key|origin of file|revision|", "|" + heading + "|"))
        continue;
      if (heading == "score" || row.parts.contains(heading)) {
        const std::optional<Hundredths> points = hundredths_in(text);
        if (!points || *points < Hundredths()) refuse(line, say("conversion.bad-cell", heading));
        text = points->text();
      } else if (heading == "decision") {
        text = in_lower_case(text);
        if (text != "accept" && text != "keep") refuse(line, say("conversion.bad-cell", heading));
      } else if (heading != "remark" && !heading.starts_with("written")) {
        row.others += fmt::format(" {}: {}", heading, text);
        continue;
      }
      if (!cells.emplace(heading, text).second) refuse(line, say("conversion.bad-cell", heading));
    }
    return cells;
  }

  fs::path file_;
  CsvTable titles_;
  CsvTable table_;
};

}  // namespace

void read_older_sheet(const fs::path& file, const std::string& encoding, OlderLedger& ledger) {
  OlderSheet(file, encoding).add_to(ledger);
}

}  // namespace grader
