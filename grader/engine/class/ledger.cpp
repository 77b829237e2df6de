// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/ledger.hpp>

#include <nlohmann/json.hpp>

namespace grader {
namespace {

constexpr const char* ledger_file = "records/published.json";

nlohmann::json over_defaults(nlohmann::json defaults, const nlohmann::json& fields) {
  defaults.update(fields);
  return defaults;
}

// Version 0.4.0 had one written part, and no list of files. Earlier versions had no written part.
void upgrade_row(nlohmann::json& row) {
  if (row.contains("written_maxima")) return;
  const std::string max = row.value("written_max", "");
  row["written_maxima"] = nlohmann::json::array();
  if (!max.empty()) row["written_maxima"].push_back(nlohmann::json::parse(max));
  row["has_older_answers"] = !max.empty();
  if (!row.contains("decision")) return;
  const std::string points = row["decision"].value("written", "");
  row["decision"]["written"] = std::vector<std::string>(points.empty() ? 0 : 1, points);
}

}  // namespace

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TaskScore, id, score, max)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(WrittenFile, name, kind, checksum, text, copy)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Decision, word, score, remark, written)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ClassRow, name, report, submission, score, max, bonus, tasks,
                                   verdicts, note, hints, platform, id, is_importable, is_late,
                                   review, time, reply_to, findings, pending, decision, exported,
                                   written_max, answers, hidden_failures, written_maxima, files,
                                   pending_files, has_older_answers, stamp, written_labels,
                                   is_unsettled)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(DecisionBasis, code, answer, max)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(DecidedCell, text, basis, shown)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RowVersion, id, cells)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(OlderHistory, origins, last_seen, maximum_since)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(WrittenColumn, file, checksum, points, position)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Ledger, rows, written, platform, column, due, worksheet, roster,
                                   filled, decisions, history, written_columns, versions,
                                   assignment)

bool has_ledger(const std::filesystem::path& folder) {
  std::error_code unreadable;
  return std::filesystem::exists(folder / ledger_file, unreadable);
}

bool is_ledger_of_other(const std::filesystem::path& folder, const Lab& lab) {
  const auto json = nlohmann::json::parse(read_text(folder / ledger_file), nullptr, false);
  return json.contains("lab") && json.at("lab") != lab.id;
}

Ledger read_ledger(const std::filesystem::path& folder, const Lab& lab) {
  if (!has_ledger(folder)) return {};
  const std::string trouble = say("class.bad-record", (folder / ledger_file).string());
  try {
    auto json = nlohmann::json::parse(read_text(folder / ledger_file));
    if (json.value("format", 0) != 1 || json.value("lab", "") != lab.id) throw UsageError(trouble);
    for (nlohmann::json& row : json.at("rows")) {
      upgrade_row(row);
      row = over_defaults(ClassRow(), row);
      row["decision"] = over_defaults(Decision(), row["decision"]);
    }
    auto ledger = over_defaults(Ledger(), json).get<Ledger>();
    std::erase_if(ledger.versions, [](const auto& row) { return row.second.empty(); });
    return ledger;
  } catch (const nlohmann::json::exception&) {
    throw UsageError(trouble);
  }
}

void write_ledger(const std::filesystem::path& folder, const Lab& lab, const Ledger& ledger) {
  const nlohmann::json json = over_defaults(ledger, {{"format", 1}, {"lab", lab.id}});
  write_synced(folder / ledger_file,
               json.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n");
}

}  // namespace grader
