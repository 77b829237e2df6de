// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The rules and invariants of grading (docs/decisions/0097), stated over what people have done.
//
// Interface: TermOracle oracle(world, download). Its checks throw Broken.
//   oracle.has_stale_points()         must the run stop, because a maximum or a part has changed?
//   oracle.check_grade(learner, grade)
//   oracle.check_export(learner, grade, has_gradebook)
//
// The oracle chooses no upload. It lists what speaks against grading each one: nothing may speak
// against a grade, and something must speak against every upload of a learner who waits.
// Thread rule: pure. Both arguments must outlive the object.
#pragma once

#include <grader/course/text.hpp>
#include <grader/tests/teaching/term_world.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace grader::generated {

class TermOracle {
 public:
  TermOracle(const World& world, const Works& download) : world_(world), download_(download) {
    for (const auto& [name, paper] : world.papers)
      for (const auto& [cell, meant] : paper.meant) cells_[cell].insert(meant);
  }

  [[nodiscard]] bool has_stale_points() const {
    for (const auto& [cell, values] : cells_)
      for (const Meant& meant : values)
        if (meant.max != world_.max_of(cell.second)) return true;
    return false;
  }

  void check_grade(std::size_t learner, const Grade& grade) const {
    const std::vector<Work> works = world_.works_of(learner);
    if (!grade.points) {
      const auto is_ready = [&](const Work& work) { return objection(work, works) == nullptr; };
      demand(std::ranges::none_of(works, is_ready), "rules 1 to 6: nobody waits without a reason");
      check_reason(grade, works);
      return;
    }
    const Work& work = world_.stored.at(grade.upload);
    demand(work.learner == learner, "invariant 5: a grade is for the learner's own upload");
    if (const char* const broken = objection(work, works)) throw Broken{broken};
    demand(grade.points->count == worth(work, works),
           "rule 6: a grade is the score, or the tests plus all parts, adjusted and limited");
    std::set<std::string> remarks;
    for (const Meant& one : typed(work, "remark")) remarks.insert(fmt::format("No. {}", one.value));
    const std::vector<std::string> lines = lines_of(grade.remark);
    demand(std::set(lines.begin(), lines.end()) == remarks, "sheets: remarks are joined");
  }

  void check_export(std::size_t learner, const Grade& grade, bool has_gradebook) const {
    const bool is_exported = world_.exported.contains(learner);
    const std::string& shown = world_.gradebook.at(learner);
    const bool is_there = download_.contains(learner) && world_.source != Source::plain_folder;
    const bool is_appealed =
        grade.points && has_gradebook && !shown.empty() &&
        (shown == "EX" || (hundredths(shown) != grade.points->count &&
                           !world_.logged.at(learner).contains(hundredths(shown))));
    if (!is_exported) {
      demand(!grade.points || !is_there || is_appealed,
             "export: no grade is held back for nothing");
      return;
    }
    demand(grade.points.has_value(), "export: a learner who waits is left out");
    demand(is_there, "export: a learner who is missing from the download is left out");
    demand(!is_appealed, "export: a grade that was typed on the platform stays");
    demand(hundredths(world_.exported.at(learner)) == grade.points->count,
           "export: the file has the learner's grade");
  }

 private:
  using Values = std::set<Meant>;

  static int hundredths(const std::string& text) {
    return static_cast<int>(std::lround(std::stod(text) * 100));
  }

  static bool is_later(const Work& a, const Work& b) {
    if (a.is_stand_in) return false;
    return b.is_stand_in || (b.number != 0 && a.number > b.number);
  }

  [[nodiscard]] Values typed(const Work& work, const std::string& column) const {
    const auto found = cells_.find({work, column});
    return found == cells_.end() ? Values() : found->second;
  }

  [[nodiscard]] bool is_ignored(const Work& work) const {
    return typed(work, "decision").contains({ignore_word});
  }

  [[nodiscard]] bool is_approved(const Work& work) const {
    return typed(work, "decision").contains({accept_word}) || !typed(work, "score").empty();
  }

  // The points of all who read exactly this answer, in whichever upload.
  [[nodiscard]] Values points_for(const Work& work, const std::string& part,
                                  const std::vector<Work>& works) const {
    Values points;
    for (const Work& read : works) {
      bool is_same = true;
      for (std::size_t i = 0; i < written_names.size(); ++i)
        if (written_names.at(i) == part || !world_.parts.contains(written_names.at(i)))
          is_same = is_same && read.written.at(i) == work.written.at(i);
      if (is_same) points.merge(typed(read, part));
    }
    return points;
  }

  void check_reason(const Grade& grade, const std::vector<Work>& works) const {
    std::set<SheetRow> named;
    for (const auto& [value, rows] : grade.conflict) named.insert(rows.begin(), rows.end());
    if (grade.waiting == WaitReason::conflict)
      demand(named.size() > 1, "rule 1: a conflict names both rows");
    if (grade.waiting != WaitReason::written_points) return;
    for (const auto& [part, max] : world_.parts)
      demand(points_for(world_.stored.at(grade.upload), part, works).size() < 2,
             "rule 1: two values for a part are named as a conflict");
  }

  [[nodiscard]] const char* objection_from(const Work& other, const Work& work,
                                           const std::vector<Work>& works) const {
    if (download_.contains(work.learner) && download_.at(work.learner) == other)
      return "invariant 5, rule 3: a grade is for the download's upload, unless that is ignored";
    if (is_later(other, work)) return "rule 2: the highest number counts";
    const bool is_replaced = std::ranges::any_of(
        works, [&](const Work& third) { return is_later(third, other) && !is_ignored(third); });
    if (!is_replaced && (is_approved(other) || !is_approved(work)))
      return "rule 2: if numbers do not decide, exactly one candidate is approved";
    if (!is_approved(work) && !(typed(other, "score").empty() && typed(other, "adjust").empty()))
      return "invariant 6, rule 4: without approval, no penalty is escaped";
    return nullptr;
  }

  // Returns the invariant that a grade for `work` would break, or null.
  [[nodiscard]] const char* objection(const Work& work, const std::vector<Work>& works) const {
    for (const Work& one : works)
      for (const char* column : {"decision", "score", "adjust"})
        if (typed(one, column).size() > 1) return "rule 1: two values for one cell give no grade";
    if (is_ignored(work)) return "rule 2: an ignored upload does not count";
    for (const Work& other : works) {
      if (other == work || is_ignored(other)) continue;
      if (const char* const broken = objection_from(other, work, works)) return broken;
    }
    if (work.is_late && !is_approved(work))
      return "invariant 6, rule 4: without approval, no late work counts";
    if ((work.is_draft || work.code == Code::does_not_build) && !is_approved(work))
      return "rule 4: without approval, no work counts that needs review";
    if (!typed(work, "score").empty()) return nullptr;
    if (work.code == Code::breaks_the_grader) return "rule 6: a fault of the grader is no grade";
    for (const auto& [part, max] : world_.parts)
      if (points_for(work, part, works).size() != 1)
        return "invariant 5, rules 1 and 5: each part has one value, typed for exactly its answer";
    return nullptr;
  }

  [[nodiscard]] int worth(const Work& work, const std::vector<Work>& works) const {
    const Values score = typed(work, "score");
    int sum = score.empty() ? world_.tested(work) : score.begin()->value;
    for (const auto& [part, max] : world_.parts)
      if (score.empty()) sum += points_for(work, part, works).begin()->value;
    for (const Meant& adjust : typed(work, "adjust"))
      sum = adjust.is_percentage ? (sum * (100 + adjust.value) + 50) / 100 : sum + adjust.value;
    return std::clamp(sum, 0, world_.max() * 100);
  }

  const World& world_;
  const Works& download_;
  std::map<std::pair<Work, std::string>, Values> cells_;  // of all sheets together
};

}  // namespace grader::generated
