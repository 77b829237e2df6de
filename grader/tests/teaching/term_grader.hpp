// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Does for a generated term what class_grading.cpp does for a folder: it hands the stored uploads
// and the sheets to the grader's pure functions.
//
// Interface:
//   name_learner(world, learner, name)
//   stamp_of(world, work), store(world, work)
//   graded(world, download, sheets)    throws a UsageError if the sheets are refused
//   canvas_grades(world, results, has_gradebook)   the platform's file, by learner
//
// Thread rule: one thread.
#pragma once

#include <grader/engine/class/grade_import.hpp>
#include <grader/engine/class/upload_store.hpp>
#include <grader/tests/teaching/term_world.hpp>

#include <fmt/ranges.h>

#include <algorithm>

namespace grader::generated {

inline void name_learner(World& world, std::size_t learner, const std::string& name) {
  HandedIn one;
  one.name = name;
  if (world.source != Source::plain_folder) {
    one.platform = "canvas";
    one.id = std::to_string(101 + learner);
    one.is_importable = true;
  }
  world.learners.at(learner) = learner_of(one);
}

inline std::string order_of(const Work& work) {
  return work.number == 0 ? "" : fmt::format("{:020}", work.number);
}

inline std::string stamp_of(const World& world, const Work& work, const char* assignment = "01") {
  const std::string content =
      fmt::format("{} {} {}", static_cast<int>(work.code), work.written, work.is_stand_in);
  const std::string& key = world.learners.at(work.learner).key;
  return UploadIdentity{assignment, key, order_of(work), work.is_late, work.is_draft, content}
      .stamp();
}

inline void store(World& world, const Work& work) {
  const std::string stamp = stamp_of(world, work);
  world.stored.emplace(stamp, work);
  for (const auto& [other, kept] : world.stored)
    demand((other == stamp) == (kept == work), "uploads: one stamp is exactly one upload");
  world.known[world.learners.at(work.learner).key] = world.learners.at(work.learner);
}

inline Scale scale_of(const World& world) {
  Scale scale{Hundredths::of(world.test_points), {}};
  for (const auto& [file, points] : world.parts)
    scale.parts.push_back({file, Hundredths::of(points)});
  return scale;
}

inline Sheets sheets_of(const World& world) {
  Sheets sheets;
  for (const auto& [name, paper] : world.papers) sheets.push_back(paper.sheet);
  return sheets;
}

// Remembers its results, which would otherwise take most of a term's time.
inline const std::vector<std::string>& answers_of(const World& world, const Work& work) {
  using Names = std::vector<std::string>;
  static std::map<std::pair<std::array<int, 3>, Names>, Names> known;
  Names parts;
  for (const auto& [file, points] : world.parts) parts.push_back(file);
  const auto [found, is_new] = known.try_emplace({work.written, parts});
  if (!is_new) return found->second;
  std::vector<WrittenFile> files(written_names.size());
  for (std::size_t i = 0; i < files.size(); ++i) {
    files[i].name = written_names.at(i);
    files[i].checksum = fmt::format("{} {}", i, work.written.at(i));
  }
  return found->second = answer_digests(files, parts);
}

inline Term unjudged_term(const World& world, const Works& download) {
  Term term{scale_of(world), world.known, {}};
  for (const auto& [stamp, work] : world.stored) {
    TermUpload& upload = term.uploads[world.learners.at(work.learner).key].emplace_back();
    upload.stamp = stamp;
    upload.order = order_of(work);
    upload.is_stand_in = work.is_stand_in;
    upload.is_late = work.is_late;
    upload.is_in_download = download.contains(work.learner) && download.at(work.learner) == work;
    upload.review = work.is_draft ? "draft" : "";
    upload.answers = answers_of(world, work);
  }
  return term;
}

inline ClassResults graded(const World& world, const Works& download, const Sheets& sheets,
                           bool is_store_reversed = false) {
  ClassResults results;
  results.term = unjudged_term(world, download);
  results.entries = read_entries(results.term, sheets);
  for (auto& [key, uploads] : results.term.uploads) {
    if (is_store_reversed) std::ranges::reverse(uploads);
    const std::set<std::string> judged = uploads_to_judge(uploads, results.entries.uploads);
    for (TermUpload& upload : uploads) {
      const Work& work = world.stored.at(upload.stamp);
      if (!judged.contains(upload.stamp) || work.code == Code::breaks_the_grader) continue;
      upload.tested = Hundredths{world.tested(work)};
      if (work.code == Code::does_not_build) upload.review = "does-not-build";
    }
    ClassRow& row = results.rows.emplace_back();
    static_cast<Learner&>(row) = world.known.at(key);
    row.grade = grade_of(results.term.scale, uploads, results.entries.uploads);
    row.is_in_download = std::ranges::any_of(uploads, &TermUpload::is_in_download);
  }
  return results;
}

inline std::map<std::size_t, std::string> canvas_grades(const World& world,
                                                        const ClassResults& results,
                                                        bool has_gradebook) {
  ImportPlan plan;
  plan.platform = "canvas";
  plan.column = "Lab (7)";
  if (has_gradebook) plan.roster = {{"ID", plan.column}};
  for (std::size_t learner = 0; has_gradebook && learner < learner_count; ++learner)
    plan.roster.push_back({world.learners.at(learner).id, world.gradebook.at(learner)});
  const CsvTable lines = read_csv(grade_import(plan, results).text);
  std::map<std::size_t, std::string> grades;
  for (std::size_t line = 1; line < lines.size(); ++line)
    grades[std::stoul(lines[line].at(1)) - 101] = lines[line].back();
  return grades;
}

}  // namespace grader::generated
