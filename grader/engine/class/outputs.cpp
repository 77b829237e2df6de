// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/answers_page.hpp>
#include <grader/engine/class/class_sheet.hpp>
#include <grader/engine/class/feedback.hpp>
#include <grader/engine/class/outputs.hpp>
#include <grader/engine/class/roster.hpp>
#include <grader/engine/class/worksheet.hpp>

namespace grader {
namespace fs = std::filesystem;
namespace {

std::string fingerprint_of_output(const std::string& text) {
  Sha256 hash;
  hash.add(text);
  return hash.hex();
}

}  // namespace

ClassOutputs outputs_of(const Course& course, const Lab& lab, const Ledger& ledger,
                        const ImportPlan& plan, const fs::path& scratch) {
  ClassOutputs outputs;
  outputs.absent = plan.worksheet.empty()
                       ? attendance(ledger.roster, ledger.rows).absent
                       : Worksheet(plan.worksheet, import_heading(plan), ledger.rows).absent();
  OutputFiles& files = outputs.files;
  files["results.csv"] = class_csv(ledger.rows);
  files["index.html"] = class_page(course, lab, ledger.rows, outputs.absent);
  for (const auto& [key, row] : ledger.rows) {
    files["reports/" + row.report] = learner_report(row);
    if (!row.hidden_failures.empty())
      files["private/" + row.report] = say("class.private", row.label()) + row.hidden_failures;
    if (!row.written_max.empty() && !files.contains("answers.html"))
      files["answers.html"] = answers_page(course, lab, ledger);
  }
  if (plan.platform.empty()) return outputs;
  outputs.grades = grade_import(plan, ledger.rows);
  files[plan.platform + ".csv"] = outputs.grades.text;
  if (plan.platform != "blackboard")
    files["feedback.zip"] = feedback_zip(outputs.grades.rows, scratch);
  return outputs;
}

SavedEdits save_edits(const fs::path& folder, Fingerprints written, const OutputFiles& files) {
  SavedEdits saved;
  for (int number = 1; saved.folder.empty() || fs::exists(saved.folder); ++number)
    saved.folder = folder / "edited" / std::to_string(number);
  for (const auto& [name, text] : files) written.emplace(name, "");
  for (const auto& [name, fingerprint] : written) {
    if (!fs::is_regular_file(folder / name)) continue;
    const std::string text = read_text(folder / name);
    if (fingerprint_of_output(text) == fingerprint) continue;
    if (files.contains(name) && files.at(name) == text) continue;
    write_synced(saved.folder / name, text);
    saved.names.push_back(name);
  }
  return saved;
}

Fingerprints replace_outputs(const fs::path& folder, const Fingerprints& written,
                             const OutputFiles& files) {
  for (const auto& [name, fingerprint] : written)
    if (!files.contains(name)) fs::remove(folder / name);
  Fingerprints now;
  for (const auto& [name, text] : files) {
    write_text(folder / name, text);
    now[name] = fingerprint_of_output(text);
  }
  return now;
}

}  // namespace grader
