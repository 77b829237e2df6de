// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/answers_page.hpp>
#include <grader/engine/class/feedback.hpp>
#include <grader/engine/class/outputs.hpp>
#include <grader/engine/class/results_table.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/report/printable.hpp>

namespace grader {
namespace fs = std::filesystem;
namespace {

std::string hash_of_output(const std::string& text) {
  Sha256 hash;
  hash.add(text);
  return hash.hex();
}

std::vector<AnswerPart> asked_parts(const Course& course, const Scale& scale) {
  std::vector<AnswerPart> parts;
  for (const ScalePart& part : scale.parts) {
    const fs::path file = course.root / teacher_folder / part.file;
    parts.push_back({part.file, SheetColumn{part.file, part.max}.heading(),
                     static_cast<int>(part.max.count / 100),
                     fs::is_regular_file(file) ? printable(as_source(read_text(file))) : ""});
  }
  return parts;
}

AnswerCard card_of(const ClassResults& results, const ClassRow& row, const TermUpload& upload) {
  AnswerCard card;
  card.anchor = upload.stamp;
  card.learner = row.label();
  const std::string& column = results.term.scale.parts[0].file;
  for (const SheetRow& place : results.entries.rows.at(upload.stamp).at(column))
    card.place += (card.place.empty() ? "" : say("class.or")) + place.text();
  card.is_late = upload.is_late;
  card.files = results.assessments.at(upload.stamp)->files;
  const UploadEntries& typed = entries_of(results.entries.uploads, upload.stamp);
  const bool is_shown = upload.stamp == row.grade.upload;
  card.has_score = !typed.score.empty();
  if (is_shown) card.report = report_address("reports/", row);
  for (std::size_t part = 0; part < upload.answers.size(); ++part) {
    std::optional<Hundredths> points;
    if (typed.points.contains(part)) points = typed.points.at(part).begin()->first;
    card.points.push_back(text_or_blank(is_shown ? row.grade.parts[part] : points));
  }
  if (row.grade.waiting == WaitReason::which_upload)
    card.banner = say(upload.is_in_download ? "class.card-present" : "class.card-not-present");
  else if (!row.is_in_download)
    card.banner = say("class.page-missing");
  else if (row.waits() && row.grade.waiting != WaitReason::written_points)
    card.banner = say("class.card-waits", row.reason_words());
  return card;
}

// A teacher who has to choose between uploads gets to read all of them.
std::vector<AnswerCard> answer_cards(const ClassResults& results) {
  std::vector<AnswerCard> cards;
  for (const ClassRow& row : results.rows) {
    cards.push_back(card_of(results, row, row.upload));
    if (row.grade.waiting != WaitReason::which_upload) continue;
    for (const std::string& stamp : row.grade.others)
      cards.push_back(card_of(results, row, results.upload(row, stamp)));
  }
  return cards;
}

}  // namespace

OutputFiles output_files(const Course& course, const Lab& lab, const ClassResults& results,
                         const ClassLists& lists) {
  const Scale& scale = results.term.scale;
  OutputFiles files;
  files["results.csv"] = results_csv(results);
  files["index.html"] = class_page(course, lab, results, lists);
  if (!scale.parts.empty())
    files["answers.html"] = answers_page(lab.id, asked_parts(course, scale), answer_cards(results));
  for (const ClassRow& row : results.rows) {
    files["reports/" + row.report] = learner_report(row, scale);
    if (const std::string& hidden = row.assessment->hidden_failures; !hidden.empty())
      files["private/" + row.report] = say("class.private", row.label()) + hidden;
  }
  return files;
}

SavedEdits save_edits(const fs::path& folder, OutputHashes written, const OutputFiles& files) {
  SavedEdits saved;
  for (int number = 1; saved.folder.empty() || fs::exists(saved.folder); ++number)
    saved.folder = folder / "edited" / std::to_string(number);
  for (const auto& [name, text] : files) written.emplace(name, "");
  for (const auto& [name, hashes] : written) {
    if (!fs::is_regular_file(folder / name)) continue;
    const std::string text = read_text(folder / name);
    if (files.contains(name) && files.at(name) == text) continue;
    if (has(hashes, hash_of_output(text))) continue;
    write_synced(saved.folder / name, text);
    saved.names.push_back(name);
  }
  return saved;
}

OutputHashes hashes_of(const OutputFiles& files) {
  OutputHashes hashes;
  for (const auto& [name, text] : files) hashes[name] = hash_of_output(text);
  return hashes;
}

void replace_outputs(const fs::path& folder, const OutputHashes& written,
                     const OutputFiles& files) {
  for (const auto& [name, hashes] : written)
    if (!files.contains(name)) fs::remove(folder / name);
  for (const auto& [name, text] : files)
    if (!fs::is_regular_file(folder / name) || read_text(folder / name) != text)
      write_text(folder / name, text);
}

}  // namespace grader
