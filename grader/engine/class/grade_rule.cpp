// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/class/grade_rule.hpp>

#include <algorithm>
#include <cassert>
#include <tuple>

namespace grader {
namespace {

using UploadChoice = std::vector<const TermUpload*>;

std::string entry_text(Decision decision) { return decision_word(decision); }
std::string entry_text(Hundredths points) { return points.text(); }
std::string entry_text(const Adjustment& adjustment) { return adjustment.text(); }

template <class Value>
std::optional<Value> only_value(const Typed<Value>& cell) {
  return cell.size() == 1 ? std::optional(cell.begin()->first) : std::nullopt;
}

// Returns true iff the cell has two values. The grade keeps the first such cell.
template <class Value>
bool note_conflict(const std::string& column, const Typed<Value>& cell, Grade& grade) {
  if (cell.size() < 2) return false;
  if (!grade.conflict.empty()) return true;
  grade.conflict_column = column;
  for (const auto& [value, rows] : cell) grade.conflict[entry_text(value)] = rows;
  return true;
}

// An upload without a number is neither older nor newer than any other.
bool is_older(const TermUpload& a, const TermUpload& b) {
  if (a.is_stand_in || b.is_stand_in) return !b.is_stand_in;
  return !a.order.empty() && a.order < b.order;
}

class GradeRule {
 public:
  GradeRule(TermUploads uploads, const EntriesByUpload& entries)
      : uploads_(std::move(uploads)), entries_(entries) {
    assert(!uploads_.empty());
    std::ranges::sort(uploads_, {}, [](const TermUpload& one) {
      return std::tuple(!one.is_stand_in, one.order, one.stamp);
    });
    for (const TermUpload& one : uploads_)
      if (!typed(one).is_ignored()) live_.push_back(&one);
    for (const TermUpload* one : live_)
      if (std::ranges::none_of(live_, [&](const auto* other) { return is_older(*one, *other); }))
        newest_.push_back(one);
  }

  [[nodiscard]] std::set<std::string> to_judge() const {
    std::set<std::string> stamps = {shown().stamp};
    for (const TermUpload* one : newest_) stamps.insert(one->stamp);
    return stamps;
  }

  [[nodiscard]] Grade grade(const Scale& scale) const {
    const TermUpload& upload = shown();
    assert(upload.answers.size() == scale.parts.size());
    Grade grade;
    grade.upload = upload.stamp;
    for (const TermUpload* one : live_)
      if (one != &upload) grade.others.push_back(one->stamp);
    grade.score = only_value(typed(upload).score);
    grade.adjust = only_value(typed(upload).adjust);
    for (const auto& [remark, rows] : typed(upload).remark)
      grade.remark += (grade.remark.empty() ? "" : "\n") + remark;
    note_conflicts(grade);
    for (std::size_t part = 0; part < scale.parts.size(); ++part) {
      const Typed<Hundredths> points = shared_points(upload, part);
      grade.parts.push_back(only_value(points));
      if (!grade.score && &upload == counted())
        note_conflict(scale.parts[part].file, points, grade);
    }
    grade.waiting = waiting(upload, grade);
    if (grade.waiting == WaitReason::no) grade.points = total(scale, upload, grade);
    return grade;
  }

 private:
  [[nodiscard]] const UploadEntries& typed(const TermUpload& upload) const {
    return entries_of(entries_, upload.stamp);
  }

  // Null if the teacher has to choose, or has ignored all.
  [[nodiscard]] const TermUpload* counted() const {
    UploadChoice candidates = newest_;
    if (candidates.size() > 1)
      std::erase_if(candidates, [&](const TermUpload* one) { return !typed(*one).is_approved(); });
    if (candidates.size() != 1) return nullptr;
    for (const TermUpload* one : live_)
      if (one->is_in_download && one != candidates.front()) return nullptr;
    return candidates.front();
  }

  [[nodiscard]] const TermUpload& shown() const {
    if (counted() != nullptr) return *counted();
    const auto present = std::ranges::find_if(uploads_, &TermUpload::is_in_download);
    if (present != uploads_.end() && (live_.empty() || !typed(*present).is_ignored()))
      return *present;
    return live_.empty() ? uploads_.back() : *live_.back();
  }

  void note_conflicts(Grade& grade) const {
    for (const TermUpload& one : uploads_) {
      note_conflict("decision", typed(one).decision, grade);
      note_conflict("score", typed(one).score, grade);
      note_conflict("adjust", typed(one).adjust, grade);
    }
  }

  // All uploads with the same answer to a part share one cell, even ignored uploads.
  [[nodiscard]] Typed<Hundredths> shared_points(const TermUpload& upload, std::size_t part) const {
    Typed<Hundredths> shared;
    for (const TermUpload& one : uploads_) {
      if (one.answers.at(part) != upload.answers.at(part)) continue;
      if (!typed(one).points.contains(part)) continue;
      for (const auto& [points, rows] : typed(one).points.at(part))
        shared[points].insert(rows.begin(), rows.end());
    }
    return shared;
  }

  [[nodiscard]] WaitReason approval_needed(const TermUpload& upload) const {
    if (typed(upload).is_approved()) return WaitReason::no;
    for (const TermUpload* one : live_)
      if (one != &upload && (!typed(*one).score.empty() || !typed(*one).adjust.empty()))
        return WaitReason::earlier_entry;
    if (upload.is_late) return WaitReason::late;
    if (!upload.review.empty()) return WaitReason::review;
    return WaitReason::no;
  }

  [[nodiscard]] WaitReason waiting(const TermUpload& upload, const Grade& grade) const {
    if (!grade.conflict.empty()) return WaitReason::conflict;
    for (const TermUpload& one : uploads_)
      if (typed(one).decision.contains(Decision::wait)) return WaitReason::told_to_wait;
    if (live_.empty()) return WaitReason::all_ignored;
    if (counted() == nullptr) return WaitReason::which_upload;
    if (grade.score) return WaitReason::no;
    if (!upload.tested) return WaitReason::grader_failed;
    if (const WaitReason reason = approval_needed(upload); reason != WaitReason::no) return reason;
    const bool has_all_points = std::ranges::count(grade.parts, std::optional<Hundredths>()) == 0;
    return has_all_points ? WaitReason::no : WaitReason::written_points;
  }

  static Hundredths total(const Scale& scale, const TermUpload& upload, const Grade& grade) {
    Hundredths sum = grade.score ? *grade.score : upload.tested.value();
    if (!grade.score)
      for (const std::optional<Hundredths>& points : grade.parts) sum = sum + points.value();
    if (grade.adjust) sum = grade.adjust->applied_to(sum);
    return std::clamp(sum, Hundredths(), scale.max());
  }

  TermUploads uploads_;  // oldest first
  const EntriesByUpload& entries_;
  UploadChoice live_;    // those that are not ignored
  UploadChoice newest_;  // of these, the ones that no other is known to follow
};

}  // namespace

Grade grade_of(const Scale& scale, TermUploads uploads, const EntriesByUpload& entries) {
  Grade grade = GradeRule(std::move(uploads), entries).grade(scale);
  assert(grade.points.has_value() == (grade.waiting == WaitReason::no));
  assert(!grade.points || !entries_of(entries, grade.upload).is_ignored());
  return grade;
}

std::set<std::string> uploads_to_judge(TermUploads uploads, const EntriesByUpload& entries) {
  return GradeRule(std::move(uploads), entries).to_judge();
}

bool is_blank_grade(const std::string& shown) {
  const std::string word = in_lower_case(without_margins(shown));
  return word.empty() || word == "-" || word == "n/a" || word == "needs grading" ||
         word == "in progress";
}

Export export_of(const Grade& grade, bool is_in_download, const std::string& shown,
                 const std::set<Hundredths>& logged) {
  if (!is_in_download) return Export::not_in_download;
  if (!grade.points) return Export::waits;
  if (is_blank_grade(shown)) return Export::yes;
  const std::optional<Hundredths> there = hundredths_in(shown);
  const bool is_ours = there && (there == grade.points || logged.contains(*there));
  return is_ours ? Export::yes : Export::graded_on_platform;
}

}  // namespace grader
