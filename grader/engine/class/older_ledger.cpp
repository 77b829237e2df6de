// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_settings.hpp>
#include <grader/engine/class/older_ledger.hpp>
#include <grader/report/printable.hpp>

#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
namespace {

using OlderJson = nlohmann::json;
using PartsByColumn = std::map<std::size_t, std::size_t>;

OlderJson list_in(const OlderJson& object, const char* field) {
  return object.value(field, OlderJson::array());
}

std::optional<Hundredths> points_at(const OlderJson& object, const char* field) {
  return hundredths_in(object.value(field, ""));
}

std::string written_heading(std::size_t column) {
  return column == 0 ? "written" : fmt::format("written {}", column + 1);
}

// Version 0.4.0 had one written part, and earlier versions had none.
std::vector<int> written_maxima_in(const OlderJson& row) {
  if (row.contains("written_maxima")) return row.at("written_maxima").get<std::vector<int>>();
  const std::optional<Hundredths> max = points_at(row, "written_max");
  return max ? std::vector{static_cast<int>(max->count / 100)} : std::vector<int>();
}

// Before 0.6.0 a part was known only by its position, so a change of the maxima may be a move.
PartsByColumn parts_by_position(const OlderJson& ledger, const std::vector<WrittenPart>& parts) {
  PartsByColumn found;
  std::vector<int> now;
  for (const WrittenPart& part : parts) {
    found[now.size()] = now.size();
    now.push_back(part.points);
  }
  for (const OlderJson& row : ledger.at("rows")) {
    const std::vector<int> before = written_maxima_in(row);
    if (now.empty() || std::ranges::mismatch(before, now).in1 == before.end()) continue;
    if (now.size() != before.size() || std::ranges::is_permutation(before, now))
      throw UsageError(say("conversion.parts-moved", fmt::join(before, ", ")));
  }
  return found;
}

// The same questions count more than the same file name, since files get renumbered.
PartsByColumn parts_by_column(const OlderJson& ledger, const std::vector<WrittenPart>& parts) {
  const OlderJson columns = list_in(ledger, "written_columns");
  if (columns.empty()) return parts_by_position(ledger, parts);
  PartsByColumn found;
  std::set<std::size_t> placed;
  for (const int wanted : {3, 2, 1}) {
    for (std::size_t part = 0; part < parts.size(); ++part) {
      for (std::size_t column = 0; column < columns.size() && !placed.contains(part); ++column) {
        const bool asks_alike = columns[column].value("checksum", "") == parts[part].checksum;
        const bool is_named_alike = columns[column].value("file", "") == parts[part].file;
        if (columns[column].value("position", 0) < 0 && !asks_alike) continue;
        if ((asks_alike ? 2 : 0) + (is_named_alike ? 1 : 0) != wanted) continue;
        if (found.emplace(column, part).second) placed.insert(part);
      }
    }
  }
  return found;
}

std::vector<WrittenFile> older_files(const OlderJson& row) {
  constexpr std::string_view after_name =
      " is not plain text of at most 256 KiB. Read it in the learner's upload.";
  std::vector<WrittenFile> files;
  for (const OlderJson& file : list_in(row, "files")) {
    const std::string kind = file.value("kind", "");
    files.push_back({file.value("name", ""), kind == "markdown" ? "text" : kind,
                     file.value("checksum", ""), file.value("text", ""), file.value("copy", ""),
                     ""});
  }
  for (const std::string& answer : row.value("answers", std::vector<std::string>())) {
    if (answer.ends_with(after_name))
      files.push_back(
          {answer.substr(0, answer.size() - after_name.size()), "document", "unknown", "", "", ""});
    else
      files.emplace_back(written_file({"answer.md", Entry::Kind::file, answer})).copy.clear();
  }
  return files;
}

Assessment published_in(const OlderJson& row, const fs::path& folder) {
  Assessment found;
  found.fingerprint = row.value("submission", "");
  found.files = older_files(row);
  found.is_judged = true;
  found.tested = points_at(row, "score");
  found.bonus = points_at(row, "bonus").value_or(Hundredths());
  for (const OlderJson& task : list_in(row, "tasks"))
    found.tasks.push_back({task.value("id", ""), points_at(task, "score").value_or(Hundredths()),
                           points_at(task, "max").value_or(Hundredths())});
  found.review = row.value("review", "");
  found.note = row.value("note", "");
  found.hidden_failures = row.value("hidden_failures", "");
  found.findings = row.value("findings", "");
  const fs::path report = folder / "reports" / row.value("report", "");  // all that 0.2.0 kept
  if (!row.contains("findings") && fs::is_regular_file(report))
    found.findings = printable(read_text(report));
  return found;
}

OlderCells applied_in(const OlderJson& row) {
  const OlderJson decision = row.value("decision", OlderJson::object());
  OlderCells cells = {{"decision", decision.value("word", "")},
                      {"score", decision.value("score", "")},
                      {"remark", decision.value("remark", "")}};
  std::size_t column = 0;
  for (const OlderJson& points : list_in(decision, "written"))  // in 0.4.0, a single string
    cells[written_heading(column++)] = points.get<std::string>();
  std::erase_if(cells, [](const auto& cell) { return cell.second.empty(); });
  return cells;
}

OlderRow older_row(const std::string& key, const OlderJson& json, const fs::path& folder,
                   const PartsByColumn& parts) {
  OlderRow row;
  row.learner = {key,
                 json.value("name", ""),
                 json.value("id", ""),
                 json.value("platform", ""),
                 json.value("is_importable", false),
                 json.value("reply_to", ""),
                 json.value("report", "")};
  row.published = published_in(json, folder);
  row.max = points_at(json, "max");
  const std::vector<int> maxima = written_maxima_in(json);
  for (std::size_t column = 0; column < maxima.size(); ++column) {
    if (maxima[column] == 0) continue;
    OlderPart& part = row.parts[written_heading(column)];
    part.max = Hundredths::of(maxima[column]);
    if (parts.contains(column)) part.index = parts.at(column);
  }
  row.is_late = json.value("is_late", false);
  row.time = json.value("time", "");
  row.lacks_checksums = !json.contains("written_maxima");
  row.exported = json.value("exported", std::set<std::string>());
  row.typed = row.applied = applied_in(json);
  row.is_in_doubt = !json.value("pending", "").empty();
  row.is_unsettled = json.value("is_unsettled", false);
  return row;
}

std::set<std::string> present_versions_in(const OlderJson& versions) {
  const auto shown = [](const OlderJson& version) { return version.at("cells").at(1).at("shown"); };
  std::set<std::string> ids;
  for (const OlderJson& version : versions)
    if (shown(version) == shown(versions.back())) ids.insert(version.value("id", ""));
  return ids;
}

void add_drops_of_report(const std::string& report, std::set<std::string>& dropped) {
  const std::string start = say("class.dropped", "");
  for (const std::string& line : lines_of(report))
    if (line.starts_with(start))
      for (const std::string& test : listed_words(line.substr(start.size()))) dropped.insert(test);
}

}  // namespace

std::string older_cell(const OlderCells& cells, const std::string& heading) {
  return cells.contains(heading) ? cells.at(heading) : "";
}

std::optional<Hundredths> OlderRow::grade(const OlderCells& cells) const {
  if (cells.contains("score")) return hundredths_in(cells.at("score"));
  const bool is_reviewed = published.review.empty() || older_cell(cells, "decision") == "accept";
  if (!published.tested || !is_reviewed || is_unsettled) return std::nullopt;
  Hundredths sum = *published.tested;
  for (const auto& [heading, part] : parts) {
    const std::optional<Hundredths> points = hundredths_in(older_cell(cells, heading));
    if (!points) return std::nullopt;
    sum = sum + *points;
  }
  return sum;
}

OlderLedger read_older_ledger(const fs::path& folder, const std::string& encoding,
                              const std::vector<WrittenPart>& parts) try {
  const OlderJson json = OlderJson::parse(read_text(folder / settings_file));
  const PartsByColumn columns = parts_by_column(json, parts);
  const bool has_sheet = fs::exists(folder / older_sheet);
  const OlderJson versions = json.value("versions", OlderJson::object());
  OlderLedger ledger;
  for (const auto& [key, stored] : json.at("rows").items()) {
    OlderRow& row = ledger.rows[key] = older_row(key, stored, folder, columns);
    row.present_versions = present_versions_in(list_in(versions, key.c_str()));
    // Before 0.4.0, whose ledger has "filled", a dropped test may be in the reports alone.
    if (!row.is_in_doubt && (!has_sheet || !json.contains("filled")))
      add_drops_of_report(row.published.findings, ledger.dropped);
  }
  if (has_sheet) read_older_sheet(folder / older_sheet, encoding, ledger);
  return ledger;
} catch (const OlderJson::exception&) {
  throw UsageError(say("class.bad-record", (folder / settings_file).string()));
}

}  // namespace grader
